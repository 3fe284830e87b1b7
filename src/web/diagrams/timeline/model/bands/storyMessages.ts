/* What all bands of one picture need to know about its messages. It is computed once for the picture. */

import { group, groups } from 'd3-array';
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
import type { TimelineNote } from '../../types/marks.ts';
import type { TimelineSource } from '../arrows/timelineSource.ts';
import { createLaneNote } from './laneMarks.ts';

export interface StoryMessages {
  /** The messages that were on their way in some band. */
  readonly all: readonly TracedMessage[];
  /** The messages that the caption cites or the user has touched. */
  readonly singledOut: readonly TracedMessage[];
  /** The further tries of a minority, which a note on the lane counts instead of arrows. */
  readonly countedTries: readonly Attempt[];
  /** Whether the message belongs to a try that is only counted, or to a loser of the first election. */
  isOmitted(message: TracedMessage): boolean;
  /** The prepares whose ballots are the reason for the rejections that are drawn. */
  readonly preempting: ReadonlySet<TracedMessage>;
}

/** Bounds the search for a picture's messages, counted back from its end. */
export const MAX_SEARCHED_MESSAGES = 3000;
/** Bounds the search for rejections and their causes. No picture has room for more arrows. */
const MAX_EXPLAINED_MESSAGES = 400;

/** The step that decides in which band a message is drawn: the last at which it was on its way, since its arrival may begin the next band. */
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

/** Lists the messages of these bands, and finds those that are left out and those that preempt a round. */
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
  ['prepare', 'promise', 'accept', 'accepted', 'reject'].includes(getMessageCategory(message));

/**
 * Whether the message belongs to a loser of the election that opens a run. All leaders of PMMC
 * campaign before the first event, and their messages would bury the winner's.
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
 * The tries of servers in a minority of several, apart from each server's first and from those that
 * have a band. Such servers answer each other for as long as the partition lasts.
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

/** A note for each server that counts its tries in this band. */
export const noteCountedTries = (
  source: TimelineSource,
  { firstStep, lastStep }: Band,
  { countedTries }: StoryMessages,
): readonly TimelineNote[] =>
  groups(
    countedTries.filter(({ startedAt }) => firstStep <= startedAt && startedAt <= lastStep),
    ({ server }) => server,
  ).map(([server, own]) =>
    createLaneNote(source, server, (own[0] as Attempt).startedAt, [
      own.length === 1 ? '1 more try' : `${own.length} more tries`,
    ]),
  );

/** For each rejection, the prepare that gave its sender the higher promise. If that was the sender's own prepare, one copy stands for it. */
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
