import { binarySearchFirst } from '#lib/binarySearch';
import { formatBallot } from '#protocols/shared/ballot';
import { phrase } from '#protocols/shared/phrase';
import { nameValue } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import { getSlotFacts } from '../../safety/recordFacts.ts';
import type { Run, Snapshot } from '../../scenario/run.ts';
import type { Duel } from '../../snapshot/duel.ts';
import { lookAhead } from '../../snapshot/requestOutlook.ts';
import { backsOff, getTimeouts } from '../../snapshot/timeouts.ts';
import { findDuelEnd } from '../facts/duelEnd.ts';
import { cite, citeMessage, type Statement } from '../facts/evidence.ts';
import { getCause, type RunSource } from '../facts/recentEvents.ts';
import { listTimers } from '../facts/timers.ts';
import { formatSpan } from './timeoutWords.ts';

/**
 * Returns the caption for a duel of proposers that ended because the user changed the timeouts. It
 * says that one proposer got its value chosen while its rival was waiting. Returns null unless a
 * simulation shows that the duel would have continued with the old timeouts.
 * @param drawsWait whether the rival's wait is drawn as a bar, so that the caption may give its
 *   length
 */
export function describeDuelEnd(source: RunSource, run: Run, drawsWait: boolean): Statement | null {
  const { snapshot, records } = source;
  const duel = findDuelEnd(source);
  if (!duel?.decision) return null;
  const { slot, rivals, before, changedAt, decision } = duel;
  const [choice] = getSlotFacts(snapshot.facts, slot).chosen;
  if (!choice || lookAhead(run, before, { slot }).finishesAt !== null) return null;
  const { ballot, value } = choice;
  const isChosenAt = (at: number): boolean =>
    getSlotFacts((records.snapshotAt(at) ?? snapshot).facts, slot).chosen.length > 0;
  const chosenAt =
    changedAt +
    binarySearchFirst(decision.eventIndex - changedAt, (i) => isChosenAt(changedAt + i));
  const wait = listTimers(source).find(
    ({ node, kind, setEventIndex, endEventIndex }) =>
      kind === 'round' &&
      node !== ballot.server &&
      rivals.includes(node) &&
      setEventIndex < chosenAt &&
      chosenAt < endEventIndex,
  );
  if (!wait) return null;
  const waiter = formatAddress(wait.node);
  const during = drawsWait
    ? `During ${waiter}’s wait of ${formatSpan(wait.setAt, wait.dueAt)}`
    : `Before ${waiter} tried again`;
  return cite(
    phrase`${nameCure(snapshot, duel)} ended the duel. ${during}, ${formatAddress(ballot.server)} got ${nameValue(value)} chosen in ballot ${formatBallot(ballot)}.`,
    { server: ballot.server, slot, citations: citeMessage(getCause(source, decision.eventIndex)) },
  );
}

/**
 * Names the change that ended a duel of proposers, such as "Backoff" or "Random timeouts". If the
 * length of the retry timeout was changed too, it returns just "The new timeouts", because the new
 * length alone may have ended the duel.
 */
function nameCure(snapshot: Snapshot, { retryMs }: Duel): string {
  if (getTimeouts(snapshot.protocol, snapshot.world.timerMs).retry !== retryMs)
    return 'The new timeouts';
  return backsOff(snapshot) ? 'Backoff' : 'Random timeouts';
}
