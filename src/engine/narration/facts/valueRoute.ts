import { least } from 'd3-array';
import { isMessageAboutSlot } from '#protocols/registry/messages';
import type { Ballot } from '#protocols/shared/ballot';
import { isSameBallot } from '#protocols/shared/ballot';
import { readBallot } from '#protocols/shared/ruleText';
import type { Value } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import type { RuleFacts } from '#simulator/actor';
import type { Address } from '#simulator/address';
import { type ChosenValue, getSlotFacts } from '../../safety/recordFacts.ts';
import { getLogCell } from '../../snapshot/logCells.ts';
import type { RecentEvents } from './recentEvents.ts';
import { type Messages, ofCategory, type RecentMessage } from './rounds.ts';

/**
 * The first value chosen in a slot, with the event at which it was chosen and the accepts that
 * chose it.
 */
export interface Choice extends ChosenValue {
  readonly slot: number;
  readonly eventIndex: number;
  /** The accept messages that the majority voted on. The proposer's own vote has no message. */
  readonly accepts: Messages;
}

/** A case in which a proposer had to propose the value of another server's earlier ballot. */
export interface Adoption {
  readonly slot: number;
  readonly value: Value;
  readonly proposer: Address;
  readonly eventIndex: number;
  /** The promise that reported the vote; undefined if the vote was the proposer's own. */
  readonly promise: RecentMessage | undefined;
  readonly accepts: Messages;
}

/**
 * Returns the event at which a slot's value was first chosen, and the accepts that chose it.
 * Returns null if no value is chosen, or if those accepts are no longer among the recent messages.
 */
export function findChoice({ snapshot, messages }: RecentEvents, slot: number): Choice | null {
  const [chosen] = getSlotFacts(snapshot.facts, slot).chosen;
  if (!chosen) return null;
  const sent = ofCategory(messages, 'accept').filter(
    ({ message, view }) =>
      isSameBallot(view.ballot, chosen.ballot) && isMessageAboutSlot(message, slot),
  );
  const accepts = chosen.acceptors.flatMap(
    (acceptor) =>
      least(
        sent.filter(({ to, fate }) => to === acceptor && fate === 'received'),
        ({ endEventIndex }) => endEventIndex,
      ) ?? [],
  );
  const last = accepts.at(-1);
  return last ? { ...chosen, slot, eventIndex: last.endEventIndex, accepts } : null;
}

/**
 * Returns the ballot of the earlier vote whose value a proposer had to adopt, or null if it adopted
 * none.
 * @param because the facts that the proposer's protocol rule recorded
 */
export const getAdoptedBallot = (because: RuleFacts): Ballot | null =>
  (because.highest as Vote | undefined)?.ballot ?? readBallot(because.reported);

/**
 * Returns the cases after the event `since` in which a proposer had to adopt the value of another
 * server's earlier ballot. They are read from the facts that the proposers' rules recorded.
 */
export function findAdoptions(recent: RecentEvents, since: number): readonly Adoption[] {
  const { records, messages } = recent;
  // A resent accept adopts nothing, and reading an event's record may mean replaying the run.
  const all = ofCategory(messages, 'accept').filter(
    ({ sentEventIndex, view }) => sentEventIndex > since && view.routine !== 'retry',
  );
  return [...new Set(all.map(({ sentEventIndex }) => sentEventIndex))].flatMap((eventIndex) =>
    (records.recordAt(eventIndex)?.explanations ?? []).flatMap(({ because }): Adoption | [] => {
      const earlier = getAdoptedBallot(because);
      const slot = Number(because.seq ?? because.slot);
      const accepts = all.filter(
        (one) => one.sentEventIndex === eventIndex && isMessageAboutSlot(one.message, slot),
      );
      const [first] = accepts;
      const value = first?.view.values[0]?.value;
      if (!earlier || !first || value === undefined || earlier.server === first.from) return [];
      const promise = ofCategory(messages, 'promise').findLast(
        ({ fate, endEventIndex, view }) =>
          fate === 'received' &&
          endEventIndex <= eventIndex &&
          isSameBallot(view.ballot, first.view.ballot) &&
          view.reports.some((vote) => vote.slot === slot && isSameBallot(vote.ballot, earlier)),
      );
      // Without a promise that reports it, the vote has to be the proposer's own.
      const before = !promise && records.snapshotAt(eventIndex - 1);
      if (before && getLogCell(before, first.from, slot).state !== 'accepted') return [];
      return { slot, value, proposer: first.from, eventIndex, promise, accepts };
    }),
  );
}
