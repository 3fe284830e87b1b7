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

/** Where a slot's value was first chosen. */
export interface Choice extends ChosenValue {
  readonly slot: number;
  readonly eventIndex: number;
  /** The accepts that the majority voted on. The proposer's own vote needs none. */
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

/** Where and by which accepts a slot's value was first chosen. Null if none is, or if that was too long ago. */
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
 * The ballot of the earlier vote whose value a proposer had to adopt, read from the facts that its
 * protocol rule recorded. Null if it adopted none.
 */
export const getAdoptedBallot = (because: RuleFacts): Ballot | null =>
  (because.highest as Vote | undefined)?.ballot ?? readBallot(because.reported);

/** The adoptions after this event, as the proposers' rules recorded them. */
export function findAdoptions(recent: RecentEvents, since: number): readonly Adoption[] {
  const { records, messages } = recent;
  const all = ofCategory(messages, 'accept').filter(({ sentEventIndex }) => sentEventIndex > since);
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
