/*
 * Collects the facts about messages that all bands need. They are computed once for the whole
 * timeline.
 */

import { group } from 'd3-array';
import { type Attempt, getAttemptAt } from '#engine/history/attemptTrace';
import type { TracedMessage } from '#engine/history/runTrace';
import {
  getStanding,
  listActionsBetween,
  listSentBetween,
  sliceBetween,
} from '#engine/history/traceQueries';
import { isFutile, isMessageOf } from '#engine/narration/facts/bands/activities';
import { type Band, listRepeats } from '#engine/narration/facts/bands/divideIntoBands';
import { getMessageSlot } from '#engine/snapshot/messageTitles';
import { getMessageCategory } from '#protocols/registry/messages';
import { describeMessage } from '#protocols/registry/presenters';
import { getProtocol } from '#protocols/registry/protocols';
import { type Ballot, formatBallot } from '#protocols/shared/ballot';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import type { TimelineSource } from './timelineSource.ts';

export interface StoryMessages {
  /** All messages that were in flight during the rounds that the timeline shows. */
  readonly all: readonly TracedMessage[];
  /** The messages that the caption cites, or that the user has dropped, held or released. */
  readonly singledOut: readonly TracedMessage[];
  /**
   * The repeated, hopeless rounds of servers in a minority partition. A note such as "3 more tries"
   * counts them, and their arrows are not drawn.
   */
  readonly countedTries: readonly Attempt[];
  /**
   * Whether a message is left out of the timeline. This applies to a repeated round that is
   * summarized in a label such as "3 more tries", and to the losers of the run's first election.
   */
  isOmitted(message: TracedMessage): boolean;
  /** The prepares whose higher ballots caused the rejections that are drawn. */
  readonly preempting: ReadonlySet<TracedMessage>;
}

/** The maximum number of recent messages that are searched for those that the timeline draws. */
export const MAX_SEARCHED_MESSAGES = 3000;
/**
 * The maximum number of recent messages that are searched for rejections and their causes. No
 * timeline has space for more arrows.
 */
const MAX_EXPLAINED_MESSAGES = 400;

/**
 * Returns the step that decides in which round's section of the timeline a message is drawn. It is
 * the last step at which the message was in flight, because its arrival may begin the next round.
 */
export const getHomeStep = (
  { sentEventIndex, endEventIndex }: TracedMessage,
  cursor: number,
): number => Math.min(cursor, Math.max(sentEventIndex, (endEventIndex ?? Infinity) - 1));

/** The ids of the messages that the user or a script has dropped, held or released between two events. */
export const listTouchedIds = (
  { trace, records }: TimelineSource,
  first: number,
  last: number,
): readonly number[] =>
  listActionsBetween(trace, first, last)
    .map(records.eventAt)
    .flatMap((event) => (event && 'wire' in event ? event.wire : []));

const getRoundKey = (ballot: Ballot | null, slot: number | null): string =>
  `${formatBallot(ballot)} ${slot}`;

const getMessageKey = ({ message }: TracedMessage): string =>
  getRoundKey(describeMessage(message).ballot, getMessageSlot(message));

/**
 * Lists the messages of these bands, and finds those that are omitted and those that preempt a
 * round.
 */
export function findStoryMessages(
  source: TimelineSource,
  bands: readonly Band[],
  cited: readonly TracedMessage[],
): StoryMessages {
  const { trace, eventIndex } = source;
  const firstStep = bands[0]?.firstStep ?? eventIndex;
  const all = listSentBetween(trace, 0, eventIndex, MAX_SEARCHED_MESSAGES).filter(
    (one) => getHomeStep(one, eventIndex) >= firstStep,
  );
  const countedTries = listCountedTries(source, bands, firstStep);
  const toKeys = (attempts: readonly Attempt[]): ReadonlySet<string> =>
    new Set(attempts.map(({ ballot, slot }) => getRoundKey(ballot, slot)));
  const counted = toKeys(countedTries);
  const omitted = toKeys(bands.flatMap(listRepeats));
  function isOmitted(traced: TracedMessage): boolean {
    if (isOfFirstLoser(source, traced)) return true;
    if (counted.size + omitted.size === 0 || !isOfRound(traced)) return false;
    const key = getMessageKey(traced);
    // After a repair, the same ballot may reach the other servers.
    const sender = getStanding(source, traced.sentEventIndex).servers[traced.from - 1];
    return omitted.has(key) || (counted.has(key) && sender?.isCutOff === true);
  }
  const preempting = findPreempting(source, all.slice(-MAX_EXPLAINED_MESSAGES), isOmitted);
  const touched = listTouchedIds(source, firstStep, eventIndex).flatMap(
    (id) => trace.messages[id - 1] ?? [],
  );
  return { all, singledOut: [...cited, ...touched], countedTries, isOmitted, preempting };
}

const isOfRound = ({ message }: TracedMessage): boolean =>
  hasCategoryTrait(getMessageCategory(message), 'phase');

/**
 * Whether a message belongs to a loser of the election that starts a run. In PMMC, all leaders
 * campaign before the first event, and the losers' messages would bury the winner's.
 */
export function isOfFirstLoser(source: TimelineSource, { message }: TracedMessage): boolean {
  const { trace, eventIndex } = source;
  if (trace.attempts[1]?.startedAt !== 0) return false;
  const campaigns = sliceBetween(trace.attempts, ({ startedAt }) => startedAt, 0, 0);
  const winner = campaigns.findLast(({ succeededAt }) => succeededAt <= eventIndex);
  return (
    winner !== undefined && campaigns.some((one) => one !== winner && isMessageOf(one, message))
  );
}

/**
 * Returns the rounds that are summarized in a label such as "3 more tries" instead of being drawn.
 * Two or more servers in a minority partition keep answering each other's hopeless rounds for as
 * long as the partition lasts. The result has all those rounds, except each server's first and any
 * that has its own section of the timeline.
 */
function listCountedTries(
  source: TimelineSource,
  bands: readonly Band[],
  firstStep: number,
): readonly Attempt[] {
  const { trace, eventIndex } = source;
  const hasCompany = ({ startedAt }: Attempt): boolean =>
    getStanding(source, startedAt).servers.filter((one) => one.isCutOff && one.status === 'up')
      .length > 1;
  const futile = sliceBetween(trace.attempts, ({ startedAt }) => startedAt, firstStep, eventIndex)
    .filter(hasCompany)
    .filter((one) => isFutile(trace, getAttemptAt(one, eventIndex)));
  const inBands = new Set(
    bands
      .flatMap(({ subject, others }) => [subject, ...others])
      .flatMap((one) => (one.kind === 'attempt' ? [one.attempt, ...one.repeats] : []))
      .map(({ ballot, slot }) => getRoundKey(ballot, slot)),
  );
  return [...group(futile, ({ server }) => server).values()]
    .flatMap((own) => own.slice(1))
    .filter(({ ballot, slot }) => !inBands.has(getRoundKey(ballot, slot)));
}

/**
 * Finds, for each rejection, the prepare that made the rejecting acceptor promise the higher
 * ballot. If that server sent the prepare itself, one of the copies that it sent to others is used.
 */
function findPreempting(
  { snapshot }: TimelineSource,
  messages: readonly TracedMessage[],
  isOmitted: StoryMessages['isOmitted'],
): ReadonlySet<TracedMessage> {
  const byCategory = group(messages, ({ message }) => getMessageCategory(message));
  const rejections = byCategory.get('reject')?.filter((one) => !isOmitted(one));
  if (!rejections) return new Set();
  const prepares = group(byCategory.get('prepare') ?? [], getMessageKey);
  const { hasLeader } = getProtocol(snapshot.protocol);
  return new Set(
    rejections.flatMap(({ from, message }) => {
      const { higherBallot } = describeMessage(message);
      const copies =
        prepares.get(getRoundKey(higherBallot, hasLeader ? null : getMessageSlot(message))) ?? [];
      const arrived = copies.filter(({ fate }) => fate === 'received');
      const own =
        higherBallot?.server === from
          ? (arrived[0] ?? copies.find(({ fate }) => fate !== 'crashed'))
          : undefined;
      return own ?? arrived.find(({ to }) => to === from) ?? [];
    }),
  );
}
