import type { Action } from '../../history/externalEvents.ts';
import {
  endsWithCollection,
  findLastChange,
  hasBusyClient,
  hasMessageInFlight,
  isRunning,
  MAX_ROUTINE_EVENTS,
  type RunCursor,
} from '../../history/visibleChanges.ts';
import { cite, type Statement } from '../../narration/facts/evidence.ts';
import { type ExplainedRun, explainRun } from '../../narration/facts/explainRun.ts';
import { getAnswerEvidence } from '../../narration/facts/focus/outcomeEvidence.ts';
import { getOutcomeScope, type OutcomeScope } from '../../narration/facts/focus/outcomeScope.ts';
import { isInProgress, isLongCatchUp, listCatchUps } from '../../narration/facts/slots/catchUps.ts';
import { describeHarm } from '../../narration/sentences/describeHarm.ts';
import { describeOutcome, fitsWordLimit, type Outcome } from '../../narration/sentences/outcome.ts';
import { describeBallotReuse } from '../../narration/sentences/outcomes/answers.ts';
import { describeMinGoal } from '../../narration/sentences/outcomes/minGoal.ts';
import { describeLostDisk } from '../../narration/sentences/outcomes/recoveries.ts';
import { toSentence } from '../../narration/sentences/toSentence.ts';
import { describeViolation } from '../../narration/sentences/violationSummaries.ts';
import { hasDecided } from '../../narration/stops/foldRounds.ts';
import { hasPart } from '../../narration/stops/milestones.ts';
import { isAtRest } from '../../narration/stops/rest.ts';
import { getStops, isCollectionStop } from '../../narration/stops/stops.ts';
import { getMainViolation } from '../../safety/mainViolation.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { canApplySlot } from '../../snapshot/logMarkers.ts';
import type { CurrentBranchReader } from '../state/currentBranchReader.ts';
import type { SessionState } from '../state/state.ts';

/**
 * Caches the outcome of each snapshot, because the caption is read on every change of the session's
 * state.
 */
const OUTCOMES = new WeakMap<
  Snapshot,
  { readonly scope: OutcomeScope; readonly outcome: Outcome | null }
>();

/**
 * What follows a point in the run:
 * - `nothing`: the run is idle.
 * - `ending`: only the last messages of the current request, or the next action.
 * - `milestone`: another event that gets its own caption.
 */
type Sequel = 'nothing' | 'ending' | 'milestone';

const SEQUELS = new WeakMap<Snapshot, Sequel>();

/**
 * Returns the caption that sums up what came of the recent requests and faults, if they have
 * finished playing out at the cursor. Otherwise it returns null, so that the outcome is reported
 * only once. The result depends only on the run up to the cursor, not on how the user got there.
 */
export function findOutcome(state: SessionState): Outcome | null {
  const { trace, eventIndex, snapshot, captionTopic, records } = state;
  const milestone = typeof captionTopic === 'object' ? captionTopic : null;
  // A follower's hole may open as the client gets its answer, and the outcome would not mention it.
  if (hasPart(milestone, 'answered') && hasPart(milestone, 'hole')) return null;
  const hasReturned = (index: number): boolean =>
    records.recordAt(index)?.explanations.some(({ rule }) => rule === 'clerk.return') ?? false;
  const isAtAnswer =
    hasReturned(milestone?.eventIndex ?? eventIndex) && !hasBusyClient(snapshot.world);
  // Stragglers that arrive during a garbage collection get no stop, so the last stop may precede them.
  const isAtIdleStop = milestone !== null && !state.playing && !hasBusyClient(snapshot.world);
  const mayEnd =
    isAtAnswer ||
    isAtIdleStop ||
    !hasMessageInFlight(snapshot.world, (to) => isRunning(snapshot.world, to)) ||
    records.eventAt(eventIndex)?.type === 'fire';
  const isKnownToEnd = captionTopic === 'outcome';
  if (!isKnownToEnd && (!mayEnd || eventIndex === 0)) return null;

  const explanation = explainRun(state);
  const violations = snapshot.violations.filter(({ step }) => step >= explanation.firstStep);
  const violation = getMainViolation(violations);
  const harm = violation?.kind === 'outcome' ? violation : null;
  const brokenRule = harm ? null : violation;
  const endsRecovery = state.keepsSending && isKnownToEnd;
  // A server without its disk breaks rules as it retries for ever, and no retry says why it is refused.
  const lostDisk = brokenRule && isKnownToEnd && !endsRecovery && describeLostDisk(state);
  if (lostDisk) return { ...lostDisk, text: toSentence(lostDisk.text) };
  // Keep sending plays on past a broken rule, so the last event of its recovery has nothing to do with it.
  if (brokenRule)
    return endsRecovery
      ? cite(describeViolation(brokenRule, snapshot.protocol), { slot: brokenRule.proof.position })
      : null;
  // A run without actions or requests is described event by event. Setting up its log counts as an
  // action.
  const isDisturbed = trace.actions.length > 0 || state.scenario.prelude !== undefined;
  if (!isKnownToEnd && !isDisturbed && explanation.requests.length === 0) return null;
  // Garbage collection comes after the outcome, and has captions of its own.
  const isCollecting =
    !endsRecovery && (isCollectionStop({ milestone }) || endsWithCollection(records, eventIndex));
  if (isCollecting && (!isKnownToEnd || !isDisturbed)) return null;
  const isWrongAnswer = harm !== null && isAtAnswer;
  if (!isKnownToEnd && !isWrongAnswer && !endsStory(state, isAtAnswer)) return null;
  // What the servers did afterwards is beside the point.
  if (harm) return cite(describeHarm(harm, state), { slot: harm.proof.position });
  const source = { ...explanation, trace, records, eventIndex, snapshot };
  const known = OUTCOMES.get(snapshot);
  const scope = known?.scope ?? findScope(source, records);
  const outcome = known ? known.outcome : (describePuzzleGoal(scope) ?? describeOutcome(scope));
  OUTCOMES.set(snapshot, { scope, outcome });
  return outcome ?? (isCollecting ? null : describePlainResult(scope, records));
}

/**
 * Returns the outcome caption of a puzzle whose goal is about a server's garbage-collection point
 * (Min), or null for any other run. It describes what happened to Min, whatever else the faults
 * did.
 */
function describePuzzleGoal(scope: OutcomeScope): Outcome | null {
  const sentence = describeMinGoal(scope);
  return sentence && { ...sentence, text: toSentence(sentence.text) };
}

/**
 * Whether the recent requests and faults have finished playing out at the cursor. This is true if
 * the run is idle, or if a client has just got its reply and nothing that gets its own caption
 * follows from it.
 */
function endsStory(state: SessionState, isAtAnswer: boolean): boolean {
  const { eventIndex, snapshot, records } = state;
  // The next stop lies beyond the whole catch-up, which a step should not have to simulate.
  if (!isAtAnswer && isAdvancingCatchUp(state)) return false;
  // Routine events change nothing, so one look ahead serves them all.
  const changed = records.snapshotAt(findLastChange(records, eventIndex)) ?? snapshot;
  const sequel = SEQUELS.get(changed) ?? findSequel({ ...records, eventIndex, length: eventIndex });
  SEQUELS.set(changed, sequel);
  return sequel === 'nothing' || (isAtAnswer && sequel === 'ending');
}

/**
 * Whether a server that is catching up on many missed slots is still making progress: it has a slot
 * to apply, or will soon learn another.
 */
function isAdvancingCatchUp(state: SessionState): boolean {
  const { eventIndex, snapshot, records } = state;
  const long = listCatchUps(state).filter(({ missed }) => isLongCatchUp(missed.length));
  if (long.some(({ server }) => canApplySlot(snapshot, server))) return true;
  const learners = long.filter(isInProgress).map(({ server }) => server);
  if (learners.length === 0) return false;
  for (const step of records.stepsAfter(eventIndex, eventIndex)) {
    if (step.eventIndex > eventIndex + MAX_ROUTINE_EVENTS) break;
    if (learners.some((server) => hasDecided(step, server))) return true;
  }
  return false;
}

function findSequel(cursor: RunCursor): Sequel {
  let hasPassedCollection = false;
  for (const stop of getStops(cursor)) {
    const { milestone, step } = stop;
    // A milestone's stop comes after the other events of its instant, so it may lie ahead of the cursor.
    if ((milestone ?? step).eventIndex <= cursor.eventIndex) continue;
    if (isCollectionStop(stop)) {
      hasPassedCollection = true;
      continue;
    }
    const isEnding = !milestone || hasPart(milestone, 'action');
    return isEnding && !hasPassedCollection ? 'ending' : 'milestone';
  }
  return 'nothing';
}

/**
 * Returns the requests and actions that the outcome caption should cover. If the run was idle
 * before one of the actions, its outcome was reported then, so whatever had finished by that point
 * is left out.
 */
function findScope(source: ExplainedRun, records: CurrentBranchReader): OutcomeScope {
  const { run } = records.getCurrentRun();
  const listOpenRequests = ({ eventIndex }: Action): ExplainedRun['requests'] =>
    source.requests.filter(({ endedAt }) => endedAt >= eventIndex);
  function followsOutcome(action: Action): boolean {
    const open = listOpenRequests(action);
    const areAllOpen = open.length > 0 && open.length === source.requests.length;
    const before = action.eventIndex - 1;
    return !areAllOpen && isAtRest({ ...records, eventIndex: before, length: before });
  }
  // No outcome can precede the first action, so that action needs no look ahead.
  const start = source.actions.slice(1).findLast(followsOutcome);
  if (!start) return getOutcomeScope(source, run);
  // A request that is still open is described from its beginning.
  const requests = listOpenRequests(start);
  if (requests.length > 0) return getOutcomeScope({ ...source, requests }, run);
  const actions = source.actions.slice(source.actions.indexOf(start));
  return getOutcomeScope({ ...source, actions }, run, start.eventIndex);
}

/**
 * Returns the outcome caption for a run without faults. It is the description of the event that
 * completed the request or, if there is none, of an election that no later round has followed.
 */
function describePlainResult(scope: OutcomeScope, records: CurrentBranchReader): Statement | null {
  const [request] = scope.requests;
  const hasEnded = request !== undefined && Number.isFinite(request.endedAt);
  const attempt = scope.trace.attempts.findLast(({ startedAt }) => startedAt <= scope.eventIndex);
  const since = Math.max(scope.since, attempt?.startedAt ?? 0);
  const election = scope.notables.findLast(
    ({ kind, eventIndex }) => kind === 'lead' && eventIndex >= since,
  );
  const result = records.narrationAt(
    hasEnded ? request.endedAt : (election?.eventIndex ?? 0),
  )?.headline;
  if (!result) return null;
  const reuse = describeBallotReuse(scope);
  const evidence = hasEnded ? getAnswerEvidence(request) : { server: election?.server ?? null };
  return cite(reuse && fitsWordLimit(result, reuse) ? `${result} ${reuse}.` : result, evidence);
}
