import { type CSSProperties, useContext, useMemo } from 'react';
import { InlineValueBadge } from '../../page/components/InlineValueBadge';
import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { formatBallot } from '../../paxos/ballot';
import type { LogCellState } from '../../paxos/viewModels';
import type { Snapshot } from '../../scenario/run';
import { getConfigurationChanges } from '../../session/selectors/configurations';
import { getSlotFacts } from '../../session/selectors/inspector';
import { getStatusRowTopics, getStatusRowValues } from '../../session/selectors/lessonStatusRows';
import { formatLogCellLabel, getHighestSlot, getLogCell } from '../../session/selectors/logCells';
import { getProposalWindow } from '../../session/selectors/logMarkers';
import type { SlideHighlight } from '../../session/selectors/slideHighlight';
import { getHighlightedSlots, getSlides } from '../../session/slides';
import { formatAddress } from '../../sim/address';
import { ClickActionButton } from './ClickActionButton';
import { ClickActionsContext } from './clickActionsContext';

const MIN_COLUMNS = 3;

interface PresentationLogProps {
  readonly seq: number;
  readonly spotlight: SlideHighlight | null;
  /** Fewer columns fit on a phone. */
  readonly maxColumns?: number;
}

/**
 * A large-print log for a lecture hall: a few slots, their chosen values and each server's state.
 */
export function PresentationLog({ seq, spotlight, maxColumns = 4 }: PresentationLogProps) {
  const snapshot = useSession((state) => state.snapshot);
  const terms = useProtocolTerms();
  const { atCell } = useContext(ClickActionsContext);
  const scenario = useSession((state) => state.scenario);
  // Only as many columns as the whole lesson refers to, so that they can be larger.
  const last = useMemo(() => Math.max(0, ...getHighlightedSlots(getSlides(scenario))), [scenario]);
  const columns = Math.min(maxColumns, Math.max(MIN_COLUMNS, last - terms.first + 1));
  const slots = getSlotsAround(snapshot, terms.first, seq, columns);
  const topics = useMemo(() => getStatusRowTopics(scenario), [scenario]);
  const changes = getConfigurationChanges(snapshot);
  const isChanged = (column: number) => changes.some(({ slot }) => slot === column);
  return (
    <section
      className="st-log"
      aria-label="Log"
      data-region="Log"
      style={
        {
          '--places': columns,
          '--servers': snapshot.world.nodes.length,
          '--topics': topics.length,
        } as CSSProperties
      }
    >
      <table>
        <thead>
          <tr>
            <td />
            {slots.map((column) => {
              const change = changes.find(({ slot }) => slot === column);
              return (
                <th
                  key={column}
                  scope="col"
                  data-spoken={column === seq}
                  data-changed={change !== undefined}
                  title={change?.description}
                >
                  {terms.position} {column}
                  {change && <b className="st-changed">{change.brief}</b>}
                </th>
              );
            })}
          </tr>
        </thead>
        <tbody>
          <tr className="st-observer">
            <th scope="row" title={`${terms.chosen}: only you can see this`}>
              ★
            </th>
            {slots.map((column) => (
              <td key={column} data-spoken={column === seq} data-changed={isChanged(column)}>
                <Chosen snapshot={snapshot} column={column} />
              </td>
            ))}
          </tr>
          {snapshot.world.nodes.map(({ address }) => (
            <tr
              key={address}
              data-light={spotlight && !spotlight.servers.has(address) ? 'pale' : ''}
            >
              <th scope="row">{formatAddress(address)}</th>
              {slots.map((column) => {
                const cell = getLogCell(snapshot, address, column);
                const action = atCell?.(address, column);
                return (
                  <td
                    key={column}
                    data-spoken={column === seq}
                    data-changed={isChanged(column)}
                    data-window={getWindowBracketPart(getProposalWindow(snapshot, address), column)}
                  >
                    <div
                      className="st-cell"
                      role="img"
                      aria-label={formatLogCellLabel(cell, terms)}
                      data-state={cell.state}
                      data-hole={cell.hole}
                    >
                      <CellContent cell={cell} forgotten={terms.forgotten} />
                    </div>
                    {action && (
                      <ClickActionButton
                        target={{ kind: 'cell', server: address, seq: column }}
                        name={`${formatAddress(address)}, ${terms.position} ${column}`}
                        action={action}
                      />
                    )}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      {topics.map((topic) => (
        <dl key={topic}>
          <dt>{topic}</dt>
          {getStatusRowValues(snapshot, topic).map(([address, text]) => (
            <dd key={address}>
              {formatAddress(address)}: <b>{text}</b>
            </dd>
          ))}
        </dl>
      ))}
    </section>
  );
}

/** Which part of the proposal window's bracket lies over a slot. */
function getWindowBracketPart(
  window: readonly [number, number] | null,
  column: number,
): string | undefined {
  if (!window || column < window[0] || column > window[1]) return undefined;
  return `in${column === window[0] ? ' first' : ''}${column === window[1] ? ' last' : ''}`;
}

interface CellContentProps {
  readonly cell: LogCellState;
  readonly forgotten: string;
}

function CellContent({ cell: { state, value, ballot, hole }, forgotten }: CellContentProps) {
  if (state === 'forgotten') return <span>{forgotten}</span>;
  if (value === null)
    return hole ? <b>hole</b> : <span>{ballot ? formatBallot(ballot) : '·'}</span>;
  return (
    <>
      <InlineValueBadge value={value} />
      {state === 'decided' ? <b>✓</b> : <span className="mono">{formatBallot(ballot)}</span>}
    </>
  );
}

function Chosen({ snapshot, column }: { readonly snapshot: Snapshot; readonly column: number }) {
  const values = new Set(getSlotFacts(snapshot.facts, column).chosen.map(({ value }) => value));
  if (values.size === 0) return <span className="st-none">nothing yet</span>;
  return [...values].map((value) => <InlineValueBadge key={value} value={value} />);
}

/** `max` consecutive slots that include `seq` and, if possible, the newest slot. */
function getSlotsAround(snapshot: Snapshot, first: number, seq: number, max: number): number[] {
  const last = Math.max(getHighestSlot(snapshot), seq, first + max - 1);
  const start = Math.max(first, Math.min(seq, last - max + 1));
  return Array.from({ length: max }, (_, i) => start + i);
}
