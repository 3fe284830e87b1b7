import { bisectRight } from 'd3-array';
import { getMessageCategory } from '../../cluster/messages';
import { describeMessage } from '../../cluster/presenters';
import { isClerk } from '../../protocol-api/clerkCalls';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { isLinkCut } from '../../sim/links';
import type { BranchRecords } from '../history/branchRecords';
import type { Action } from '../history/externalEvents';
import {
  getMessageFateAt,
  type NotableEvent,
  type RunTrace,
  type TracedMessage,
} from '../history/runTrace';
import { isCrashed } from '../history/visibleChanges';
import type { Messages, RecentMessage } from './rounds';
import { createSelection, getMessageEndedAt, isRoutine, select } from './traceSelections';

/** One branch of a run, up to a cursor. */
export interface RunSource {
  readonly trace: RunTrace;
  readonly records: Pick<BranchRecords, 'eventAt' | 'recordAt' | 'snapshotAt'>;
  readonly eventIndex: number;
  readonly snapshot: Snapshot;
}

/** The end of a run, oldest first. An explanation reads nothing older, which bounds its work. */
export interface RecentEvents extends RunSource {
  readonly messages: Messages;
  /** Where a server decided a slot, became leader or stepped down. */
  readonly notables: readonly NotableEvent[];
  readonly actions: readonly Action[];
}

/** A round takes five messages per server. */
const MESSAGES_PER_SERVER = 25;
const MAX_ACTIONS = 20;

const selectMessages = createSelection<TracedMessage>(
  (one) => !isHousekeeping(one),
  ({ sentEventIndex }) => sentEventIndex,
);
const selectNotables = createSelection<NotableEvent>(
  ({ kind }) => kind === 'decide' || kind === 'lead' || kind === 'stepDown',
  ({ eventIndex }) => eventIndex,
);

/** These can go on for ever, and would push the last request out of reach. */
function isHousekeeping(traced: TracedMessage): boolean {
  if (!isRoutine(traced)) return false;
  const category = getMessageCategory(traced.message);
  if (category === 'request') return !isClerk(traced.from);
  return ['heartbeat', 'heartbeat-reply', 'ack', 'decided'].includes(category);
}

const getLimit = ({ snapshot }: RunSource): number =>
  MESSAGES_PER_SERVER * snapshot.world.nodes.length;

const getRecentNotables = (source: RunSource): readonly NotableEvent[] =>
  selectNotables(source.trace.notables).latest(source.eventIndex, getLimit(source));

/** @param slot keeps only the messages of this slot */
export function getRecentEvents(source: RunSource, slot: number | null): RecentEvents {
  const { trace, records, eventIndex, snapshot } = source;
  const notables = getRecentNotables(source);
  const selection =
    slot === null
      ? selectMessages(trace.messages)
      : select(trace, { slot, showsRoutine: false, showsPolls: false }).messages;
  const latest = selection.latest(eventIndex, getLimit(source));
  // On a slow network, much is sent while the answer is on its way.
  const hasLostAnswer =
    slot === null &&
    (latest[0]?.sentAt ?? Infinity) <= (snapshot.facts.calls.at(-1)?.returnedAt ?? -1) &&
    !latest.some(({ message }) => message.kind === 'reply');
  const sent = hasLostAnswer ? selection.latest(eventIndex, 4 * getLimit(source)) : latest;
  const effects = new Set([
    ...sent.map(({ sentEventIndex }) => sentEventIndex),
    ...notables.flatMap((notable) => (notable.kind === 'stepDown' ? [] : notable.eventIndex)),
  ]);
  const messages = sent.map((one): RecentMessage => {
    const fate = getMessageFateAt(one, eventIndex) ?? 'underWay';
    const endEventIndex = fate === 'underWay' ? Infinity : (one.endEventIndex ?? Infinity);
    const hadEffect = fate === 'received' && effects.has(endEventIndex);
    const isDoomed = fate === 'underWay' && isCrashed(snapshot.world, one.to);
    const view = describeMessage(one.message);
    return { ...one, fate: isDoomed ? 'crashed' : fate, endEventIndex, hadEffect, view };
  });
  const end = slot === null ? bisectRight(trace.actions, eventIndex) : 0;
  const actions = trace.actions.slice(Math.max(0, end - MAX_ACTIONS), end).flatMap((index) => {
    const event = records.eventAt(index);
    const message = event && 'wire' in event ? trace.messages[event.wire - 1] : undefined;
    const mendsLinks = event?.type === 'heal' || event?.type === 'mend';
    const cuts = mendsLinks ? records.snapshotAt(index - 1)?.world.cuts : undefined;
    return event ? { eventIndex: index, event, message, cuts } : [];
  });
  return { trace, records, eventIndex, snapshot, messages, notables, actions };
}

/** The message whose arrival was this event. */
export const getCause = (
  { trace, records }: RunSource,
  eventIndex: number,
): TracedMessage | undefined => getMessageEndedAt(trace, records.eventAt, eventIndex);

/** An action, with as much of its message as a step shows. */
export interface PastAction extends Pick<Action, 'event' | 'cuts'> {
  readonly message: Pick<TracedMessage, 'to' | 'message'> | undefined;
}

export const isRepair = ({ event }: PastAction): boolean =>
  ['restart', 'resume', 'heal', 'mend', 'hear', 'release'].includes(event.type);

/** Whether the action repaired or caused a server's ignorance of a slot that was already chosen. */
export function isMissed(
  { facts }: Snapshot,
  server: Address,
  slot: number,
  action: PastAction,
): boolean {
  const { event, message } = action;
  const [chosen] = getSlotFacts(facts, slot).chosen;
  if (!chosen || chosen.at > event.at) return false;
  // A server on the proposer's side has missed nothing, although the decision may still be on its way.
  if (event.type === 'heal' || event.type === 'mend')
    return isLinkCut(action.cuts ?? [], chosen.ballot.server, server);
  if (event.type === 'hear') return event.nodes.includes(server);
  if (!message) return isRepair(action) && (!('node' in event) || event.node === server);
  const category = getMessageCategory(message.message);
  return (
    event.type === 'drop' && message.to === server && ['decided', 'heartbeat'].includes(category)
  );
}
