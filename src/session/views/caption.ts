import { listCatchUps } from '../../narration/facts/catchUps';
import { describeBusyCluster } from '../../narration/sentences/describeBusyCluster';
import { describeCluster } from '../../narration/sentences/describeCluster';
import { describeFold } from '../../narration/sentences/describeFold';
import {
  describeHighestVote,
  describeMilestone,
} from '../../narration/sentences/describeMilestone';
import { describeOpenedRound } from '../../narration/sentences/describeOpenedRound';
import { hasPart, isScriptMilestone } from '../../narration/stops/milestones';
import { findNextStop } from '../../narration/stops/stops';
import { renderPhrase } from '../../paxos/phrase';
import { formatServers } from '../../paxos/ruleText';
import { getProtocol } from '../../protocols/registry';
import { isExperiment } from '../../run/history/slides';
import { countSlotEvents, MAX_SLOT_EVENTS } from '../../run/history/traceQueries';
import { findLastChange } from '../../run/history/visibleChanges';
import { getFollowedProposer } from '../../run/snapshot/followedProposer';
import { getLeaders } from '../../run/snapshot/requestOutlook';
import type { Snapshot } from '../../scenario/run';
import { formatAddress } from '../../sim/address';
import type { CurrentBranchReader } from '../state/currentBranchReader';
import { endsEarly } from '../state/earlyEnd';
import { isAutoplayOn } from '../state/playerMachine';
import type { SessionState } from '../state/state';
import { findOutcome } from './findOutcome';

/**
 * Whether the caption is the script's. It describes the script's own run, so it ends with the user's
 * first action. It gives way to an experiment's next stop and, except in a lesson, to single steps
 * and to the slots that follow its own.
 */
export function isScriptCaption(state: SessionState, record: CurrentBranchReader): boolean {
  const { lesson, playing, player, eventIndex, captionTopic, scenario } = state;
  if (lesson.text === null || lesson.leftAtSlide !== null || state.lookBack.round) return false;
  if (lesson.stepping === 'beats' || lesson.isAtSlideStart) return true;
  const saidAt = record.getSlideEventIndex(lesson.slide) ?? 0;
  const hasConcluded = lesson.slide === lesson.slides - 1;
  if (hasConcluded && eventIndex > saidAt && endsEarly(scenario, record, saidAt)) return false;
  if (!isExperiment(scenario) && isSlotOver(state, saidAt)) return false;
  if (player === 'resting') return true;
  if (isExperiment(scenario)) {
    // The last caption of a bug's run tells the harm, also if the wrong answer has yet to arrive.
    const isHarm = typeof captionTopic === 'object' && hasPart(captionTopic, 'violation');
    if (hasConcluded && (playing || captionTopic === 'outcome' || isHarm)) return true;
    if (typeof captionTopic === 'object') return isScriptMilestone(captionTopic, saidAt);
  }
  return playing || findLastChange(record, eventIndex) <= saidAt;
}

/** Whether the slots that the script's caption points at have been decided since, and a round has begun elsewhere. */
function isSlotOver({ lesson, trace, eventIndex }: SessionState, saidAt: number): boolean {
  const slots = (lesson.point ?? []).flatMap((target) =>
    'seq' in target ? (target.seq ?? []) : [],
  );
  const start = countSlotEvents(trace.slotEvents, saidAt);
  const end = Math.min(start + MAX_SLOT_EVENTS, countSlotEvents(trace.slotEvents, eventIndex));
  const events = trace.slotEvents.slice(start, end);
  const isDecidedSince = (slot: number): boolean =>
    events.some((one) => one.kind === 'decision' && one.isFirst && one.slot === slot);
  const hasMovedOn = events.some((one) => one.kind === 'proposal' && !slots.includes(one.slot));
  return slots.length > 0 && slots.every(isDecidedSince) && hasMovedOn;
}

/**
 * The sentence above the sandbox's diagrams.
 * @param describesRoutine whether a heartbeat that the user has stepped to gets its own sentence
 */
export function getCaption(
  state: SessionState,
  record: CurrentBranchReader,
  describesRoutine = false,
): string {
  if (isScriptCaption(state, record)) return state.lesson.text ?? '';
  return describeTopic(state, record, describesRoutine) ?? introduceRun(state);
}

/** The hint is not part of a new run's summary, which is also shown where there are no such buttons. */
function introduceRun({ scenario, scenarioId, snapshot, getCurrentSlot }: SessionState): string {
  const { script, cluster, summary, title } = scenario;
  if (scenarioId !== null || script.length > 0) return summary ?? title;
  const leader = formatAddress(getFollowedProposer(snapshot, getCurrentSlot()));
  const leaders = getLeaders(snapshot.world);
  const elected =
    leaders.length > 1
      ? `${formatServers(leaders)} each believe that they lead. `
      : leaders.length > 0
        ? `${leader} has been elected leader. `
        : '';
  const about = describeCluster(cluster);
  if (cluster.clerks > 0) return `${about} ${elected}Press Put, Append or Get to send a request.`;
  if (elected) return `${elected}Choose Propose… in its menu. Then press Play.`;
  return getProtocol(cluster.protocol).hasLeader
    ? `${about} Press Play until a server leads. Choose Propose… at a server.`
    : `${about} Choose Propose… at a server. Then press Play.`;
}

function describeTopic(
  state: SessionState,
  record: CurrentBranchReader,
  describesRoutine: boolean,
): string | undefined {
  const { captionTopic, player, eventIndex, narration, preferences } = state;
  const { round } = state.lookBack;
  if (round)
    return renderPhrase(
      describeOpenedRound(round, { ...state, records: record }),
      preferences.words,
    );
  if (captionTopic === 'routine')
    return renderPhrase(describeBusyCluster({ ...state, records: record }), preferences.words);
  if (captionTopic === 'newRun') return undefined;
  const isStepped = captionTopic === 'event' && !isAutoplayOn(player);
  if (isStepped && describesRoutine && record.isRoutineAt(eventIndex)) return narration?.headline;
  const fold =
    typeof captionTopic === 'object' ? describeFold(captionTopic, listCatchUps(state)) : undefined;
  // The last stop of a run has its outcome.
  if (fold && (state.keepsSending || !endsAtCursor(state, record))) return fold;
  // Keep sending gives the outcome a stop of its own, and it must not cut short the caption before it.
  const awaitsOutcome = state.keepsSending && typeof captionTopic === 'object';
  const outcome = awaitsOutcome ? null : findOutcome(state, record);
  if (outcome) return renderPhrase(outcome, preferences.words);
  if (typeof captionTopic === 'object')
    return (
      fold ??
      describeHighestVote(captionTopic, { ...state, records: record }) ??
      describeMilestone(captionTopic, preferences.words)
    );
  const releases = countReleases(record, eventIndex);
  if (releases > 1) return `${releases} held messages are released and in flight again.`;
  if (isStepped) return narration?.headline;
  // Heartbeats, polls and retransmissions do not replace the last real change.
  return record.narrationAt(findLastChange(record, eventIndex))?.headline;
}

/** Looking ahead is slow, and the caption is read on every change of the session's state. */
const ENDS = new WeakMap<Snapshot, boolean>();

function endsAtCursor(state: SessionState, record: CurrentBranchReader): boolean {
  const { snapshot, eventIndex, playing } = state;
  if (playing) return false;
  const ends =
    ENDS.get(snapshot) ?? findNextStop({ ...record, eventIndex, length: eventIndex }) === null;
  ENDS.set(snapshot, ends);
  return ends;
}

/** How many messages were released in a row up to this event, as one click on “Release them” does. */
function countReleases(record: CurrentBranchReader, eventIndex: number): number {
  let count = 0;
  while (record.eventAt(eventIndex - count)?.type === 'release') count++;
  return count;
}
