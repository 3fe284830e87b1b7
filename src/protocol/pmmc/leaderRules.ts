import { type Effect, explain } from '../../base/actor';
import type { Address } from '../../base/address';
import { dropBelow, emptyIntMap, forEachAt, getAt, type IntMap, setAt } from '../../base/intMap';
import type { Outbox } from '../../base/stepper';
import { type Ballot, compareBallots, sameBallot } from '../ballot';
import type { ClearEvent } from './acceptor';
import { tell } from './commanderRules';
import type { Configuration } from './configuration';
import type {
  AdoptedEvent,
  DoneEvent,
  LeaderContext,
  PingEvent,
  PongEvent,
  PreemptedEvent,
  Proposal,
  ProposeEvent,
} from './leader';
import { HERE, type Letter } from './letters';
import { type Message, originOf, type Pvalue } from './messages';
import { BACKOFF, type Pace, PING, type Preemption } from './settings';

type Ruling = Partial<LeaderContext> & Outbox<Letter>;

// ---- decisions ----------------------------------------------------------------------------------------------------

export interface LeaderRules {
  /** What it wants in a slot, given its own wish and the highest pvalue that a scout reported. */
  respect(own: Proposal | undefined, reported: Pvalue): Proposal;
  /** It needs no scout before it commands slots of this configuration. */
  isAdopted(leader: LeaderContext, configuration: Configuration): boolean;
}

export const LEADER_RULES: LeaderRules = {
  // What was accepted may be chosen, so it beats any wish; what is known to be decided stays.
  respect: (own, { value, origin, configuration: { since } }) =>
    own?.decided ? own : { value, since, asked: null, decided: false, ...originOf({ origin }) },
  // Other acceptors may have accepted something, too, and have promised it nothing.
  isAdopted: ({ adoptedIn }, { since }) => adoptedIn.includes(since),
};

// ---- guards -------------------------------------------------------------------------------------------------------

export const isDecided = ({ proposals }: LeaderContext, { slot }: ProposeEvent) =>
  getAt(proposals, slot)?.decided === true;

/** A scout that was sent out for an earlier ballot has nothing to say any more. */
export const isOwn = (leader: LeaderContext, { ballot }: AdoptedEvent) =>
  sameBallot(ballot, leader.ballot);

/**
 * A second scout can go out while the report of the first is in flight. Acting on both reports could change a value that
 * the leader has already proposed in this ballot.
 */
export const isAdoptedAgain = (leader: LeaderContext, event: AdoptedEvent): boolean =>
  isOwn(leader, event) && leader.adoptedIn.includes(event.since);

export const isHigher = (leader: LeaderContext, { ballot }: PreemptedEvent) =>
  compareBallots(ballot, leader.ballot) > 0;

/** Whoever preempted it is no leader of this configuration: nobody else might ever ask for the slot. */
export function isRivalGone({ preemptedBy }: LeaderContext, { configuration }: ProposeEvent) {
  return preemptedBy !== null && !configuration.leaders.includes(preemptedBy.server);
}

// ---- ballots ------------------------------------------------------------------------------------------------------

export function newLeader(
  self: Address,
  pace: Pace,
  preemption: Preemption,
  configurations: readonly Configuration[],
): LeaderContext {
  return {
    self,
    pace,
    preemption,
    ballot: { round: 0, server: self },
    proposals: emptyIntMap(),
    configurations,
    adoptedIn: [],
    cleared: 0,
    preemptedBy: null,
    preempted: 0,
    heard: false,
    misses: 0,
    pings: 0,
  };
}

/** One scout for each configuration that still has something to decide, and one for the latest. */
export function run(leader: LeaderContext): Ruling {
  const { ballot, configurations, proposals } = leader;
  const open = new Set([configurations.at(-1)?.since]);
  forEachAt(proposals, ({ since, decided }) => {
    if (!decided) open.add(since);
  });
  const sent = configurations.filter(({ since }) => open.has(since));
  return {
    adoptedIn: [],
    misses: 0,
    outbox: [
      explain('leader.sendScouts', { ballot, preemptedBy: leader.preemptedBy }),
      ...sent.map((configuration) => here({ kind: 'scout', ballot, configuration })),
    ],
  };
}

/** Policy retry. */
export function tryNext(leader: LeaderContext, event: PreemptedEvent): Ruling {
  const down = stepDown(leader, event);
  const again = run({ ...leader, ...down });
  return { ...down, ...again, outbox: [...(down.outbox ?? []), ...(again.outbox ?? [])] };
}

/** Policy backoff: contenders part because each draws its pause, and because the pauses grow. */
export function backOff(leader: LeaderContext, event: PreemptedEvent): Ruling {
  const down = stepDown(leader, event);
  const base = leader.pace.backoff * 2 ** Math.min(leader.preempted, MOST_DOUBLINGS);
  const pause = { type: 'setTimer', name: BACKOFF, after: [base, 2 * base] } as const;
  return { ...down, outbox: [...(down.outbox ?? []), pause] };
}

const MOST_DOUBLINGS = 4;

/** Policy wait. */
export function watch(leader: LeaderContext, event: PreemptedEvent): Ruling {
  const down = stepDown(leader, event);
  return { ...down, heard: true, outbox: [...(down.outbox ?? []), pingLater(leader)] };
}

/** Its scouts and commanders live on: what they still get done is done. */
function stepDown(leader: LeaderContext, { ballot: higher }: PreemptedEvent): Ruling {
  const { ballot, self, preemption } = leader;
  const next: Ballot = { round: higher.round + 1, server: self };
  return {
    ballot: next,
    adoptedIn: [],
    preemptedBy: higher,
    preempted: leader.preempted + 1,
    misses: 0,
    outbox: [explain('leader.preempted', { ballot, higher, next, policy: preemption })],
  };
}

/** It has stepped down already; the other one is higher still, or a third one is. */
export function noteHigher(leader: LeaderContext, { ballot: higher }: PreemptedEvent): Ruling {
  const next = { round: higher.round + 1, server: leader.self };
  return {
    ballot: next,
    preemptedBy: higher,
    outbox: [explain('leader.noteHigher', { higher, next })],
  };
}

// ---- pings --------------------------------------------------------------------------------------------------------

export function ping(leader: LeaderContext, misses: number): Ruling {
  const { preemptedBy, pings: attempt } = leader;
  const to = (preemptedBy as Ballot).server;
  return {
    heard: false,
    misses,
    pings: attempt + 1,
    outbox: [
      explain('leader.ping', { to, misses }),
      send(to, { protocol: 'pmmc', kind: 'ping', attempt }),
      pingLater(leader),
    ],
  };
}

/** Whoever waits itself tells for whom, so that nobody waits for somebody who waits. */
export function pong(leader: LeaderContext, { from, attempt }: PingEvent): Ruling {
  const ballot = leader.preemptedBy ?? leader.ballot;
  return {
    outbox: [
      explain('leader.pong', { from, ballot }),
      send(from, { protocol: 'pmmc', kind: 'pong', ballot, attempt }),
    ],
  };
}

export function noteAlive(leader: LeaderContext, { from, ballot }: PongEvent): Ruling {
  const { preemptedBy } = leader;
  const outbox = [explain('leader.hearPong', { from, ballot, preemptedBy })];
  const order = compareBallots(ballot, preemptedBy);
  if (order < 0) return { outbox };
  if (order === 0) return { heard: true, misses: 0, outbox };
  const next = { round: ballot.round + 1, server: leader.self };
  return { ballot: next, preemptedBy: ballot, heard: true, misses: 0, outbox };
}

// ---- proposals ----------------------------------------------------------------------------------------------------

/** At most one command a slot: the first one it hears of. */
export function note(leader: LeaderContext, event: ProposeEvent): Ruling {
  const { from, slot, value } = event;
  const { proposals, configurations } = withProposal(leader, event);
  const kept = getAt(proposals, slot)?.value ?? value;
  return {
    proposals,
    configurations,
    outbox: [explain('leader.note', { from, slot, value, kept })],
  };
}

/** Nobody follows its ballot yet on behalf of the configuration of this slot. */
export function noteAndScout(leader: LeaderContext, event: ProposeEvent): Ruling {
  const { configuration } = event;
  const noted = note(leader, event);
  const scout = here({ kind: 'scout', ballot: leader.ballot, configuration });
  return { ...noted, outbox: [...(noted.outbox ?? []), scout] };
}

export function noteAndRun(leader: LeaderContext, event: ProposeEvent): Ruling {
  const noted = note(leader, event);
  const begun = run({ ...leader, ...noted });
  return { ...noted, ...begun, outbox: [...(noted.outbox ?? []), ...(begun.outbox ?? [])] };
}

export function command(leader: LeaderContext, event: ProposeEvent): Ruling {
  const { slot, configuration } = event;
  const { ballot } = leader;
  const noted = note(leader, event);
  const proposals = noted.proposals ?? leader.proposals;
  const wanted = getAt(proposals, slot) as Proposal;
  const { value } = wanted;
  return {
    ...noted,
    proposals: setAt(proposals, slot, { ...wanted, asked: ballot }),
    outbox: [
      ...(noted.outbox ?? []),
      here({ kind: 'commander', ballot, slot, value, configuration, ...originOf(wanted) }),
    ],
  };
}

/** The replica asks because it never heard the decision. */
export function answerDecided(
  { proposals }: LeaderContext,
  { from, slot, attempt }: ProposeEvent,
): Ruling {
  const decided = getAt(proposals, slot) as Proposal;
  return {
    outbox: [
      explain('leader.answerDecided', { from, slot, value: decided.value }),
      ...tell([from], slot, decided, attempt),
    ],
  };
}

export function ignoreCleared({ cleared }: LeaderContext, { from, slot }: ProposeEvent): Ruling {
  return { outbox: [explain('leader.passOverCleared', { from, slot, cleared })] };
}

/** The paper’s proposals ◁ pmax(pvals), and a commander for every slot. */
export function takeOver(rules: LeaderRules, leader: LeaderContext, event: AdoptedEvent): Ruling {
  const { ballot, since, pvalues } = event;
  const cleared = Math.max(leader.cleared, event.cleared);
  const outbox: Effect<Letter>[] = [explain('leader.active', { ballot, since, cleared })];
  let proposals: IntMap<Proposal> = dropBelow(leader.proposals, cleared + 1);
  forEachAt(pvalues, (pvalue, slot) => {
    if (slot <= cleared) return;
    const own = getAt(proposals, slot);
    const wanted = rules.respect(own, pvalue);
    if (wanted === own) return;
    proposals = setAt(proposals, slot, wanted);
    const { value } = wanted;
    const facts = { slot, value, reported: pvalue.ballot, own: own?.value ?? null };
    outbox.push(explain('leader.respect', facts));
  });
  const configuration = leader.configurations.find((known) => known.since === since);
  forEachAt(proposals, (wanted, slot) => {
    if (wanted.since !== since || wanted.decided || !configuration) return;
    const { value } = wanted;
    proposals = setAt(proposals, slot, { ...wanted, asked: ballot });
    outbox.push(
      here({ kind: 'commander', ballot, slot, value, configuration, ...originOf(wanted) }),
    );
  });
  return {
    proposals,
    cleared,
    adoptedIn: [...leader.adoptedIn, since],
    preemptedBy: null,
    preempted: 0,
    outbox,
  };
}

export function ignoreAdopted({ ballot }: AdoptedEvent): Ruling {
  return { outbox: [explain('leader.ignoreAdopted', { ballot })] };
}

export function done({ proposals, cleared }: LeaderContext, event: DoneEvent): Ruling {
  const { slot, value } = event;
  const known = getAt(proposals, slot);
  if (slot <= cleared || known?.decided) return { outbox: [] };
  const since = known?.since ?? 1;
  const asked = known?.value === value ? known.asked : null;
  const decided = { value, since, asked, decided: true, ...originOf(event) };
  return { proposals: setAt(proposals, slot, decided), outbox: [] };
}

export function clear(leader: LeaderContext, { bound }: ClearEvent): Ruling {
  const cleared = Math.max(leader.cleared, bound);
  return { cleared, proposals: dropBelow(leader.proposals, cleared + 1), outbox: [] };
}

// ---- parts --------------------------------------------------------------------------------------------------------

function withProposal(leader: LeaderContext, event: ProposeEvent) {
  const { slot, value, configuration } = event;
  const { since } = configuration;
  const configurations = leader.configurations.some((known) => known.since === since)
    ? leader.configurations
    : [...leader.configurations, configuration].sort((a, b) => a.since - b.since);
  const proposals = getAt(leader.proposals, slot)
    ? leader.proposals
    : setAt(leader.proposals, slot, {
        value,
        since,
        asked: null,
        decided: false,
        ...originOf(event),
      });
  return { proposals, configurations };
}

const here = (message: Letter): Effect<Letter> => ({ type: 'send', to: HERE, message });

const send = (to: Address, message: Message): Effect<Letter> => ({ type: 'send', to, message });

/** Not all at the same moment: those who wait for a leader that died would preempt each other. */
function pingLater({ pace: { ping: every } }: LeaderContext): Effect<Letter> {
  return { type: 'setTimer', name: PING, after: [every, Math.ceil(every * 1.5)] };
}
