import { describeLoneDecision } from '#engine/narration/sentences/describeLoneDecision';
import { isBeforePaxos } from '#engine/scenario/course/isBeforePaxos';
import { narrateForPresentation } from '#engine/session/views/presentationViews';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';

/** Returns a sentence that describes the latest event, worded for the course's slides. */
export function useEventNarration(): string {
  const { recordAt, snapshotAt, summaryAt } = useSessionPart('record');
  return useSession(({ scenario, snapshot, preferences, eventIndex }) => {
    if (!isBeforePaxos(scenario)) {
      const summary = summaryAt(eventIndex);
      return summary ? narrateForPresentation(summary, snapshot, preferences.words) : '';
    }
    const [outcome, before] = [recordAt(eventIndex), snapshotAt(eventIndex - 1)];
    return outcome && before ? describeLoneDecision(outcome, before, snapshot) : '';
  });
}
