import { getMainViolation } from '../../check/mainViolation';
import { isInProgress, listCatchUps } from '../../narration/facts/catchUps';
import { cite, type Statement } from '../../narration/facts/evidence';
import { explainRun } from '../../narration/facts/explainRun';
import { findIgnoredProposal } from '../../narration/facts/openRound';
import { getAnswerEvidence } from '../../narration/facts/outcomeEvidence';
import { getOutcomeScope, type OutcomeScope } from '../../narration/facts/outcomeScope';
import { describeHarm } from '../../narration/sentences/describeHarm';
import { describeOutcome } from '../../narration/sentences/outcome';
import { describeBallotReuse } from '../../narration/sentences/outcomes/answers';
import { describeLostDisk } from '../../narration/sentences/outcomes/recoveries';
import { toSentence } from '../../narration/sentences/toSentence';
import { describeViolation } from '../../narration/sentences/violationSummaries';
import { hasPart } from '../../narration/stops/milestones';
import { isAtRest } from '../../narration/stops/rest';
import {
  endsWithCollection,
  findLastChange,
  hasBusyClient,
  hasMessageInFlight,
  isRunning,
} from '../../run/history/visibleChanges';
import type { Snapshot } from '../../scenario/run';
import type { CurrentBranchReader } from '../state/currentBranchReader';
import type { SessionState } from '../state/state';

/** The caption is read on every change of the session's state. */
const OUTCOMES = new WeakMap<
  Snapshot,
  { readonly scope: OutcomeScope; readonly outcome: Statement | null }
>();

const RESTS = new WeakMap<Snapshot, boolean>();

/**
 * What came of the run, if the cursor is where a request ends or where the run rests. That depends
 * only on the run up to the cursor, however the user got there.
 */
export function findOutcome(state: SessionState, records: CurrentBranchReader): Statement | null {
  const { trace, eventIndex, snapshot, captionTopic } = state;
  const milestone = typeof captionTopic === 'object' ? captionTopic : null;
  // A follower's hole may open as the client gets its answer, and the outcome would not mention it.
  if (hasPart(milestone, 'answered') && hasPart(milestone, 'hole')) return null;
  const hasReturned = (index: number): boolean =>
    records.recordAt(index)?.explanations.some(({ rule }) => rule === 'clerk.return') ?? false;
  // An outcome before the catch-up would be followed by a second one.
  const awaitsCatchUp = (): boolean =>
    listCatchUps(state).some((one) => one.followsRepair && isInProgress(one)) &&
    !isAtRest({ ...records, eventIndex, length: eventIndex });
  const isAtAnswer =
    hasReturned(milestone?.eventIndex ?? eventIndex) &&
    !hasBusyClient(snapshot.world) &&
    !awaitsCatchUp();
  const mayRest =
    !hasMessageInFlight(snapshot.world, (to) => isRunning(snapshot.world, to)) ||
    records.eventAt(eventIndex)?.type === 'fire';
  const isKnown = isAtAnswer || captionTopic === 'outcome';
  if (!isKnown && (!mayRest || eventIndex === 0)) return null;

  const explanation = explainRun({ trace, records, eventIndex, snapshot });
  const violations = snapshot.violations.filter(({ step }) => step >= explanation.firstStep);
  const violation = getMainViolation(violations);
  const harm = violation?.kind === 'outcome' ? violation : null;
  const brokenRule = harm ? null : violation;
  const endsRecovery = state.keepsSending && captionTopic === 'outcome';
  // A server without its disk breaks rules as it retries for ever, and no retry says why it is refused.
  const lostDisk =
    brokenRule && captionTopic === 'outcome' && !endsRecovery && describeLostDisk(state);
  if (lostDisk) return { ...lostDisk, text: toSentence(lostDisk.text) };
  // Keep sending plays on past a broken rule, so the last event of its recovery has nothing to do with it.
  if (brokenRule)
    return endsRecovery
      ? cite(describeViolation(brokenRule, snapshot.protocol), { slot: brokenRule.proof.position })
      : null;
  // A run that nobody has touched is described event by event.
  if (!isKnown && trace.actions.length === 0 && explanation.requests.length === 0) return null;
  // After a calm request, garbage collection is the news. A recovery keeps its outcome.
  const isCollecting = !endsRecovery && endsWithCollection(records, eventIndex);
  if (isCollecting && trace.actions.length === 0) return null;
  if (!isKnown) {
    // Routine events change nothing, so one look ahead serves them all.
    const changed = records.snapshotAt(findLastChange(records, eventIndex)) ?? snapshot;
    const rests = RESTS.get(changed) ?? isAtRest({ ...records, eventIndex, length: eventIndex });
    RESTS.set(changed, rests);
    if (!rests) return null;
  }
  // What the servers did afterwards is beside the point.
  if (harm) return cite(describeHarm(harm, snapshot), { slot: harm.proof.position });
  const source = { ...explanation, trace, records, eventIndex, snapshot };
  const ignored = findIgnoredProposal(source);
  if (ignored) {
    const headline = records.narrationAt(ignored.eventIndex)?.headline;
    const server = records.recordAt(ignored.eventIndex)?.node ?? null;
    return headline ? cite(headline, { server, slot: ignored.proposal.slot }) : null;
  }
  const known = OUTCOMES.get(snapshot);
  const scope = known?.scope ?? getOutcomeScope(source, records.getCurrentRun().run);
  const outcome = known ? known.outcome : describeOutcome(scope);
  OUTCOMES.set(snapshot, { scope, outcome });
  return outcome ?? (isCollecting ? null : describePlainResult(scope, records));
}

/** A run without a fault ends on the sentence of its answer, its decision or its election. */
function describePlainResult(scope: OutcomeScope, records: CurrentBranchReader): Statement | null {
  const [request] = scope.requests;
  const hasEnded = request !== undefined && Number.isFinite(request.endedAt);
  const election = scope.notables.findLast(({ kind }) => kind === 'lead');
  const result = records.narrationAt(
    hasEnded ? request.endedAt : (election?.eventIndex ?? 0),
  )?.headline;
  if (!result) return null;
  const reuse = describeBallotReuse(scope);
  const evidence = hasEnded ? getAnswerEvidence(request) : { server: election?.server ?? null };
  return cite(reuse ? `${result} ${reuse}.` : result, evidence);
}
