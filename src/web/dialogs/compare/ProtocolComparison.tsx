import {
  COMPARED_VARIANTS,
  listComparedTimeouts,
  TIME_TO_FINISH,
  usesVariant,
} from '#engine/session/sandbox/compareProtocols';
import { formatMs } from '../../design-system/formatMs.ts';
import { useSession } from '../../hooks/useSession.ts';
import { useProtocolTerms } from '../../hooks/useVocabulary.ts';
import { createBarScale } from './barScale.ts';
import { getComparisonColumns } from './comparisonColumns.ts';
import { useProtocolComparison } from './useProtocolComparison.ts';
import { VariantRow } from './VariantRow.tsx';

/** A table with a row for each protocol variant and a bar for each metric. */
export function ProtocolComparison({ onClose }: { onClose(): void }) {
  const results = useProtocolComparison();
  const scenario = useSession((state) => state.scenario);
  const now = useSession(({ snapshot }) => snapshot.world.now);
  const timers = useSession(({ snapshot }) => snapshot.world.timerMs);
  const done = [...results.values()];
  const columns = getComparisonColumns(useProtocolTerms());
  const scales = columns.map((column) => createBarScale(done.map(column.value)));
  return (
    <div className="compare">
      <p>
        The same calls at the same intervals, the same faults, network conditions and seed, up to{' '}
        {formatMs(now)}. Open requests get up to {formatMs(TIME_TO_FINISH)} more. Without a leader,
        every command runs phase 1, and runs it again if another server competes. A leader runs it
        once for all slots, until another takes over.
      </p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: on a phone it scrolls sideways */}
      <section className="compare-scroll" aria-label="Comparison" tabIndex={0}>
        <table className="compare-table" aria-busy={done.length < COMPARED_VARIANTS.length}>
          <thead>
            <tr>
              <th scope="col">Protocol variant</th>
              {columns.map(({ title, hint }) => (
                <th key={title} scope="col" title={hint}>
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {COMPARED_VARIANTS.map((contender) => (
              <VariantRow
                key={contender.name}
                variant={contender}
                result={results.get(contender) ?? null}
                isCurrent={usesVariant(scenario.cluster, contender)}
                until={now}
                scales={scales}
                onClose={onClose}
              />
            ))}
          </tbody>
        </table>
      </section>
      <p className="compare-note">
        Clients of a leader ask every server; without one they ask one server after the other.
        Messages count as in a script’s <code>sent</code>: lost messages count, duplicates do not.
      </p>
      <p className="compare-note">{listComparedTimeouts(scenario, timers).join(' ')}</p>
      <p className="visually-hidden" role="status">
        {done.length === COMPARED_VARIANTS.length ? 'The comparison is complete.' : ''}
      </p>
    </div>
  );
}
