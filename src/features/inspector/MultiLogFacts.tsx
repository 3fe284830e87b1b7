import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { formatCourseValue } from '../../paxos/courseNotation';
import type { LeaderView, SlotView } from '../../paxos/leaderViewModels';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import { FactRow } from './FactRow';

/** The DSLabs status of the focused slot, the log's bounds and how far it is applied. */
export function MultiLogFacts({ view, slot }: { view: LeaderView; slot: SlotView }) {
  const { executed, cleared, lastNonEmpty, hole } = view;
  const terms = useProtocolTerms();
  const value = slot.decided ?? slot.vote?.value ?? null;
  return (
    <>
      <p className="said">
        Slot {slot.slot} is {describeSlotStatus(slot.status, terms)} here
        {value !== null && (
          <>
            : <b className="mono">{formatCourseValue(value)}</b>
          </>
        )}
      </p>
      <dl className="facts">
        <FactRow name={`${terms.applied} up to`}>{executed || 'nothing'}</FactRow>
        <FactRow name="hole">{hole ?? 'none'}</FactRow>
        <FactRow name="first non-cleared">{cleared + 1}</FactRow>
        <FactRow name="last non-empty">{lastNonEmpty || 'none'}</FactRow>
      </dl>
    </>
  );
}

/** The DSLabs status `chosen` means decided. */
function describeSlotStatus(
  status: SlotView['status'],
  { accepted, decided }: ProtocolLabels,
): string {
  return { empty: 'empty', accepted, chosen: decided, cleared: 'cleared' }[status];
}
