import { useEffect, useMemo, useRef } from 'react';
import { Panel } from '../../page/components/Panel';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { getProtocolLabels } from '../../session/selectors/protocolLabels';
import {
  getImportedCellKey,
  getImportedLogCells,
  getTraceSlots,
  type ImportedLogCell,
} from '../../trace-import/logCells';
import {
  formatImportedBallot,
  formatLineReference,
  type ImportedTrace,
} from '../../trace-import/trace';

/**
 * Each peer's promise, vote and decision at the selected line, as far as the trace reports them.
 */
export function TraceLogTable({
  trace,
  selectedStep,
}: {
  trace: ImportedTrace;
  selectedStep: number;
}) {
  const slots = useMemo(() => getTraceSlots(trace), [trace]);
  const cells = useMemo(() => getImportedLogCells(trace, selectedStep), [trace, selectedStep]);
  const slotTerm = getProtocolLabels(trace.protocol).position;
  const selectedSlot = trace.steps[selectedStep]?.position ?? null;
  const column = useRef<HTMLTableCellElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the ref moves when the selected slot changes
  useEffect(() => {
    const box = column.current?.closest('section');
    if (box && column.current) scrollToCenter(box, column.current);
  }, [selectedSlot]);
  return (
    <Panel name="Log" fixed>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard */}
      <section className="foreign-scroll" tabIndex={0} aria-label="Log at the chosen line">
        <table className="foreign-log">
          <caption>{`After ${formatLineReference(trace, trace.steps[selectedStep]?.line ?? 0)}`}</caption>
          <thead>
            <tr>
              <th scope="col">{slotTerm}</th>
              {slots.map((slot) => (
                <th
                  key={slot}
                  ref={slot === selectedSlot ? column : undefined}
                  scope="col"
                  aria-current={slot === selectedSlot || undefined}
                >
                  {slot}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {trace.names.map((name, i) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                {slots.map((slot) => (
                  <Cell key={slot} cell={cells.get(getImportedCellKey(i + 1, slot))} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </Panel>
  );
}

/**
 * Centres the column in the space beside the peer names. Scrolls only the table, so that on a phone
 * the verdict above it stays in place.
 */
function scrollToCenter(box: Element, column: Element): void {
  const [outer, inner] = [box.getBoundingClientRect(), column.getBoundingClientRect()];
  const names = box.querySelector('th')?.offsetWidth ?? 0;
  box.scrollLeft += inner.left - outer.left - (outer.width + names - inner.width) / 2;
}

function Cell({ cell }: { cell: ImportedLogCell | undefined }) {
  const terms = useProtocolTerms();
  if (!cell) return <td data-state="empty">·</td>;
  const ballot = cell.ballot === null ? '' : formatImportedBallot(cell.ballot);
  return (
    <td data-state={cell.state}>
      <span>{cell.value ?? terms[cell.state]}</span>
      <small>{cell.state === 'decided' ? terms.decided : ballot}</small>
    </td>
  );
}
