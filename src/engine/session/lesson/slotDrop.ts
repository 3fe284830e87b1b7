/*
 * Describes the result when a viewer drops one message of a round on a slide. The description is
 * about that round's slot, whatever else happens in the run, because that slot is what the viewer
 * wants to know about.
 */

import { range } from 'd3-array';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { describeMessage } from '#protocols/registry/presenters';
import { getProtocol } from '#protocols/registry/protocols';
import { formatBallot, isSameBallot } from '#protocols/shared/ballot';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { nameNewValue } from '#protocols/shared/ruleText';
import type { MessageCategory } from '#protocols/shared/viewModels';
import { formatAddress } from '#simulator/address';
import type { Branch } from '../../history/branch.ts';
import type { Action } from '../../history/externalEvents.ts';
import type { TracedMessage } from '../../history/runTrace.ts';
import { hasBusyClient } from '../../history/visibleChanges.ts';
import { getMessageKey } from '../../history/whatIf.ts';
import { getMessageNoun } from '../../narration/sentences/faultWords.ts';
import { toSentence } from '../../narration/sentences/toSentence.ts';
import { isBeforePaxos } from '../../scenario/course/isBeforePaxos.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { getHighestSlot } from '../../snapshot/logCells.ts';
import { getLogProgress } from '../../snapshot/logMarkers.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';

export interface SlotDrop {
  readonly eventIndex: number;
  readonly lost: TracedMessage;
  readonly slot: number;
}

const ROUND_MESSAGES: readonly MessageCategory[] = [
  'prepare',
  'promise',
  'accept',
  'accepted',
  'decided',
];

/**
 * Returns the dropped message and its slot if the viewer's only action on a slide was to drop one
 * message of a Paxos round. Returns null otherwise.
 */
export function findSlotDrop([action, other]: readonly Action[]): SlotDrop | null {
  if (other || action?.event.type !== 'drop' || !action.message) return null;
  const { category, slots, coversAllSlots } = describeMessage(action.message.message);
  if (!slots || coversAllSlots || !ROUND_MESSAGES.includes(category)) return null;
  return { eventIndex: action.eventIndex, lost: action.message, slot: slots[0] };
}

/**
 * Returns a sentence that describes what happened to a slot after the viewer dropped one of its
 * messages. Returns null if the run's general outcome should be shown instead, because it covers
 * that slot anyway or matters more.
 */
export function describeSlotDrop(
  branch: Branch,
  drop: SlotDrop,
  hidesClients: boolean,
): PhraseOrString | null {
  const { snapshot, snapshotAt, trace, run } = branch;
  const { eventIndex, lost, slot } = drop;
  const [choice] = getSlotFacts(snapshot.facts, slot).chosen;
  const isViolated = snapshot.violations.some(({ step }) => step >= eventIndex);
  if (!choice || isViolated || isBeforePaxos(run.scenario)) return null;

  const { position, first } = getProtocolLabels(snapshot.protocol);
  const place = `${position} ${slot}`;
  const { category, ballot } = describeMessage(lost.message);
  if (category === 'decided') return describeLostDecision(branch, drop, place);

  const value = nameNewValue(choice.value);
  const proposer = formatAddress(choice.ballot.server);
  const winner = formatBallot(choice.ballot);
  const wasChosen =
    getSlotFacts((snapshotAt(eventIndex) as Snapshot).facts, slot).chosen.length > 0;
  const isOtherBallot = ballot !== null && !isSameBallot(ballot, choice.ballot);
  const isRetry = !wasChosen && isOtherBallot && ballot.server === choice.ballot.server;
  if (isRetry)
    return phrase`${proposer} tried again with ballot ${winner}, and got ${value} chosen in ${place}.`;
  const wouldStrayToClients = hidesClients || hasBusyClient(snapshot.world);
  // The outcome explains a race by what phase 1 reported.
  const hasPhase1 = !run.scenario.cluster.broken.includes('skip-phase-1');
  if (getHighestSlot(snapshot) === first && hasPhase1 && !wouldStrayToClients) return null;
  if (wasChosen)
    return toSentence(phrase`${value} was already chosen in ${place}, and that stands`);
  if (isOtherBallot)
    return phrase`${proposer} got ${value} chosen in ${place}, in ballot ${winner}.`;
  const isResent = trace.messages
    .slice(lost.id, snapshot.world.sent)
    .some((one) => isCopy(one, lost));
  return isResent
    ? phrase`${formatAddress(lost.from)} sent its ${getMessageNoun(lost.message)} again, and ${value} is chosen in ${place}.`
    : phrase`The others were still a majority, so ${value} is chosen in ${place}.`;
}

const isCopy = (a: TracedMessage, b: TracedMessage): boolean =>
  getMessageKey(a) === getMessageKey(b);

function describeLostDecision(
  { trace, snapshot, snapshotAt, eventIndex: end }: Branch,
  { eventIndex, lost, slot }: SlotDrop,
  place: string,
): PhraseOrString {
  const receiver = formatAddress(lost.to);
  const learnedAt = range(eventIndex, end + 1).find((at) => {
    const { learned } = getSlotFacts((snapshotAt(at) as Snapshot).facts, slot);
    return learned.some(({ server }) => server === lost.to);
  });
  if (learnedAt === undefined)
    return phrase`The decision for ${place} stands, but ${receiver} has not learned it.`;
  if (learnedAt === eventIndex) return phrase`${receiver} already knew the decision for ${place}.`;
  const cause = trace.messages.find(({ endEventIndex }) => endEventIndex === learnedAt);
  if (!cause || describeMessage(cause.message).category === 'accepted')
    return phrase`${receiver} learned the decision for ${place} from a round of its own.`;
  const sender = formatAddress(cause.from);
  if (!isCopy(cause, lost))
    return phrase`${receiver} learned the decision for ${place} later, from ${sender}.`;
  const getMin = (at: number): number =>
    getLogProgress(snapshotAt(at) as Snapshot, lost.to).firstKept;
  const hasMin = !getProtocol(snapshot.protocol).hasLeader;
  const hasMovedMin = hasMin && getMin(learnedAt) > getMin(learnedAt - 1);
  const min = hasMovedMin ? ` Only then did its Min rise to ${getMin(learnedAt)}.` : '';
  return phrase`${sender} sent the decision for ${place} again, so ${receiver} has learned it.${min}`;
}

/**
 * Whether a copy of the dropped message is in flight, so that the consequences of the drop are not
 * yet complete.
 */
export const isResendInFlight = ({ lost }: SlotDrop, { world }: Snapshot): boolean =>
  world.wires.some((one) => getMessageKey(one) === getMessageKey(lost));
