import { type Effect, explain } from '../../base/actor';
import type { Address } from '../../base/address';
import { dropBelow, emptyIntMap, getAt, type IntMap, setAt } from '../../base/intMap';
import type { Outbox } from '../../base/stepper';
import { type Ballot, compareBallots, sameBallot } from '../ballot';
import type { AcceptorContext, ClearEvent, P1AEvent, P2AEvent } from './acceptor';
import type { Letter } from './letters';
import { type Message, originOf, type P2B, type Pvalue } from './messages';

type Ruling = Partial<AcceptorContext> & Outbox<Letter>;

// ---- decisions ----------------------------------------------------------------------------------------------------

/** What an acceptor has to judge: all its correctness. */
export interface AcceptorRules {
  /** A P1A makes it follow another ballot. */
  isHigher(acceptor: AcceptorContext, event: P1AEvent): boolean;
  mayAccept(acceptor: AcceptorContext, event: P2AEvent): boolean;
  /** What it holds as accepted after a P2A that it refuses. */
  acceptedAfterRefusal(acceptor: AcceptorContext, event: P2AEvent): IntMap<Pvalue>;
  /** It answers a P2A for a garbage-collected slot, so that the commander can stop. */
  readonly refusesCleared: boolean;
}

export const ACCEPTOR_RULES: AcceptorRules = {
  isHigher: (acceptor, { ballot }) => compareBallots(ballot, acceptor.ballot) > 0,
  // The paper’s equality: a higher ballot has to ask for its promise first, which reports what was accepted before.
  mayAccept: (acceptor, { ballot }) => sameBallot(ballot, acceptor.ballot),
  acceptedAfterRefusal: ({ accepted }) => accepted,
  refusesCleared: false,
};

export const isOwn = (acceptor: AcceptorContext, { ballot }: P1AEvent) =>
  sameBallot(ballot, acceptor.ballot);

// ---- rules --------------------------------------------------------------------------------------------------------

export function adopt(acceptor: AcceptorContext, event: P1AEvent): Ruling {
  const { from, ballot } = event;
  const facts = { from, ballot, before: acceptor.ballot, pvalues: acceptor.accepted.size };
  return { ballot, outbox: [explain('acceptor.followBallot', facts), promise(acceptor, event)] };
}

/** The P1A came twice, its answer was lost, or another configuration’s scout asks for the same ballot. */
export function promiseAgain(acceptor: AcceptorContext, event: P1AEvent): Ruling {
  const { from, ballot } = event;
  return {
    outbox: [explain('acceptor.followStill', { from, ballot }), promise(acceptor, event)],
  };
}

export function refuseP1A(acceptor: AcceptorContext, event: P1AEvent): Ruling {
  const { from, ballot } = event;
  const promised = acceptor.ballot as Ballot;
  const nothing = { accepted: emptyIntMap<never>(), earlier: emptyIntMap<never>() };
  return {
    outbox: [
      explain('acceptor.refuseBallot', { from, ballot, promised }),
      answer(from, reportOf({ ...acceptor, ...nothing }, event, promised)),
    ],
  };
}

export function accept(acceptor: AcceptorContext, event: P2AEvent): Ruling {
  const { from, ballot, slot, value, configuration } = event;
  const before = getAt(acceptor.accepted, slot) ?? null;
  const told = explain('acceptor.acceptPvalue', { from, ballot, slot, value, before });
  const outbox = [told, answer(from, answerTo(acceptor, event, true))];
  if (before && sameBallot(before.ballot, ballot)) return { outbox };
  const accepted = setAt(acceptor.accepted, slot, {
    ballot,
    value,
    configuration,
    ...originOf(event),
  });
  if (!before || !acceptor.keepsAll) return { accepted, outbox };
  const older = getAt(acceptor.earlier, slot) ?? [];
  return { accepted, earlier: setAt(acceptor.earlier, slot, [...older, before]), outbox };
}

/** Also for a P2A of a higher ballot: the acceptor has not adopted it, and must see its P1A first. */
export function refuseP2A(
  rules: AcceptorRules,
  acceptor: AcceptorContext,
  event: P2AEvent,
): Ruling {
  const { from, ballot, slot, value } = event;
  return {
    accepted: rules.acceptedAfterRefusal(acceptor, event),
    outbox: [
      explain('acceptor.refusePvalue', { from, ballot, slot, value, promised: acceptor.ballot }),
      answer(from, answerTo(acceptor, event, false)),
    ],
  };
}

export function ignoreCleared(acceptor: AcceptorContext, { from, slot }: P2AEvent): Ruling {
  return {
    outbox: [explain('acceptor.passOverCleared', { from, slot, cleared: acceptor.cleared })],
  };
}

export function refuseCleared(acceptor: AcceptorContext, event: P2AEvent): Ruling {
  const { from, slot } = event;
  const { cleared } = acceptor;
  return {
    outbox: [
      explain('acceptor.refuseCleared', { from, slot, cleared }),
      answer(from, { ...answerTo(acceptor, event, false), cleared }),
    ],
  };
}

export function clear(acceptor: AcceptorContext, { bound }: ClearEvent): Ruling {
  const cleared = Math.max(acceptor.cleared, bound);
  return {
    cleared,
    accepted: dropBelow(acceptor.accepted, cleared + 1),
    earlier: dropBelow(acceptor.earlier, cleared + 1),
    outbox: [],
  };
}

// ---- parts --------------------------------------------------------------------------------------------------------

const promise = (acceptor: AcceptorContext, event: P1AEvent) =>
  answer(event.from, reportOf(acceptor, event, event.ballot));

function reportOf(
  { accepted, earlier, cleared }: AcceptorContext,
  { ballot, since, attempt }: P1AEvent,
  promised: Ballot,
): Message {
  const about = { ballot, since, promised, accepted, earlier, cleared };
  return { protocol: 'pmmc', kind: 'p1b', ...about, attempt };
}

function answerTo(
  { ballot: promised }: AcceptorContext,
  { ballot, slot, attempt }: P2AEvent,
  accepted: boolean,
): P2B {
  return { protocol: 'pmmc', kind: 'p2b', ballot, slot, accepted, promised, attempt };
}

function answer(to: Address, message: Message): Effect<Letter> {
  return { type: 'send', to, message };
}
