import { getAt, keysFrom } from '#lib/intMap';
import type { MultiServerState } from '#protocols/multi/adapter/types';
import type { LeaderProposal } from '#protocols/multi/index';
import type { MultiRuleId } from '#protocols/multi/ruleDescriptions';
import { compareBallots } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import { ballot as ballotOf } from '../protocols/shared/ballot.testkit.ts';
import {
  isBallotNamed,
  isUnchanged,
  isValueShownAs,
  type ObservedEvent,
} from './observedEvent.testkit.ts';
import type { PlaceholderValues, SentenceClaim } from './phrases.testkit.ts';
import {
  isMajority,
  overflowingTallyPhrases,
  senderPhrases,
  tallyPhrases,
} from './sharedPhrases.testkit.ts';

/**
 * For each rule of Multi-Paxos, the phrases that its caption may use, each with a check that the
 * phrase is true of the event.
 */
export const MULTI_CLAIMS: Readonly<Record<MultiRuleId, SentenceClaim>> = {
  'acceptor.adopt': [
    [['{me} promises {ballot} for every slot', (seen, { ballot }) => follows(seen, ballot)]],
    [
      [
        ', above its previous promise, {held}. ',
        (seen, { held }) => isBallotNamed(seen.serverBefore.acceptor.context.ballot, held),
      ],
      [
        ': it had promised nothing before. ',
        (seen) => seen.before.facts.followed[seen.node - 1] === null,
      ],
      [
        ': it has lost its earlier promise. ',
        (seen) => seen.before.facts.followed[seen.node - 1] !== null,
      ],
    ],
    [
      ['{me} reports no accepted values.', (seen) => votesOf(seen) === 0],
      ['{me} reports {n} accepted value.', (seen, { n }) => n === 1 && votesOf(seen) === 1],
      ['{me} reports {n} accepted values.', (seen, { n }) => n > 1 && votesOf(seen) === n],
    ],
  ],
  'acceptor.promiseAgain': [
    [
      [
        '{me} tells {from} again that it has promised {ballot}.',
        (seen, { from, ballot }) =>
          isBallotNamed(seen.serverBefore.acceptor.context.ballot, ballot) &&
          (from === seen.node ||
            seen.sent('p1b', from).some(({ promised }) => isBallotNamed(promised, ballot))),
      ],
    ],
  ],
  'acceptor.refuseP1A': [
    [
      [
        '{me} rejects {ballot}: it has already promised {held}, which is higher.',
        (seen, { ballot, held }) => follows(seen, held) && isHigher(held, ballot),
      ],
    ],
  ],
  'acceptor.vote': [
    [
      [
        '{me} accepts {value} in slot {slot} at {ballot}',
        (seen, { value, slot, ballot }) => seen.votersOf(slot, ballot, value).includes(seen.node),
      ],
    ],
    [
      [
        ': that is the ballot it promised.',
        ({ server }) => server.acceptor.context.ballot !== null,
      ],
      [
        ' again, which changes nothing.',
        ({ server, serverBefore }) => isUnchanged(serverBefore.acceptor, server.acceptor),
      ],
      [', as it did at {earlier}.', (seen, { earlier }) => hasVotedAt(seen, earlier)],
      [
        ', replacing {other} at {earlier}.',
        (seen, { earlier, other }) => hasVotedAt(seen, earlier, other),
      ],
    ],
  ],
  'acceptor.refuseP2A': [
    [
      [
        '{me} rejects the accept for slot {slot} at {ballot}',
        ({ received }, { slot, ballot }) =>
          received?.kind !== 'p2a' ||
          (received.slot === slot && isBallotNamed(received.ballot, ballot)),
      ],
    ],
    [
      [
        ': it has promised {held}, which is higher.',
        (seen, { held }) =>
          follows(seen, held) &&
          seen.received?.kind === 'p2a' &&
          compareBallots(ballotOf(held), seen.received.ballot) > 0,
      ],
      [': it has promised only {held}, not that ballot.', (seen, { held }) => follows(seen, held)],
      [': it has promised no ballot.', ({ server }) => server.acceptor.context.ballot === null],
    ],
  ],
  'acceptor.ignoreCleared': [
    [
      [
        '{me} ignores an accept for slot {slot}: everything up to slot {last} is cleared.',
        (seen, { slot, last }) =>
          slot <= last &&
          seen.server.learner.context.cleared === last &&
          seen.sent('p2b').length === 0,
      ],
    ],
  ],

  'leader.miss': [
    [
      [
        '{me} has not heard from {from}',
        ({ serverBefore }, { from }) => serverBefore.leader.context.seen?.server === from,
      ],
      ['{me} has not heard from any leader', () => true],
    ],
    [
      [' since the last check', ({ serverBefore }) => !serverBefore.leader.context.pace.election],
      [
        ' since it restarted its check timer',
        ({ serverBefore }) => serverBefore.leader.context.pace.election !== undefined,
      ],
    ],
    [
      [
        '. After one more silent check, {me} starts an election.',
        ({ server, serverBefore, isSilent }) =>
          !serverBefore.leader.context.heard && server.leader.value === 'following' && isSilent,
      ],
    ],
  ],
  'leader.elect': [
    [
      [
        '{me} is the only server, so it starts an election immediately with {ballot}.',
        ({ size }) => size === 1,
      ],
      [
        '{me} has heard from no leader in two checks and starts an election',
        ({ serverBefore }) => !serverBefore.leader.context.heard,
      ],
      [
        '{me} has pre-votes from a majority and starts an election',
        ({ serverBefore, received }) =>
          received?.kind === 'pre-vote-reply' && !serverBefore.leader.context.heard,
      ],
      [
        '{me} ends its backoff and starts an election',
        ({ serverBefore }) => serverBefore.leader.value === 'backing off',
      ],
      [
        '{me} is preempted by {held} and retries immediately',
        ({ serverBefore, server }, { held }) =>
          ['electing', 'leading'].includes(serverBefore.leader.value) &&
          compareBallots(server.leader.context.ballot, ballotOf(held)) > 0,
      ],
    ],
    [
      ['', ({ size }) => size === 1],
      [
        ': it sends prepare with ballot {ballot}',
        (seen, stated) => seen.toAll('p1a', ({ ballot }) => isBallotNamed(ballot, stated.ballot)),
      ],
    ],
    [
      ['', ({ size }) => size === 1],
      ['.', () => true],
    ],
  ],
  'leader.askAgain': [
    [
      [
        '{me} retransmits the prepare for {ballot}: it has no reply from {servers}.',
        (seen, { ballot, servers }) =>
          seen.toAll(
            'p1a',
            (asked) => isBallotNamed(asked.ballot, ballot),
            servers.filter((to) => to !== seen.node),
          ) &&
          seen.serverBefore.leader.context.reports.every(({ from }) => !servers.includes(from)),
      ],
    ],
  ],
  'leader.follow': [
    [
      [
        '{me} now treats {to} as the leader: {ballot} is the highest ballot it has seen',
        ({ server }, { to, ballot }) =>
          server.leader.context.seen?.server === to &&
          isBallotNamed(server.leader.context.seen, ballot),
      ],
    ],
    [
      ['.', (seen) => sender(seen) === seen.server.leader.context.seen?.server],
      [', reported by {from}.', (seen, { from }) => sender(seen) === from],
    ],
  ],
  'leader.stepDown': [
    [
      [
        '{from} reports the higher ballot {held}, so {me} is preempted and abandons {ballot}.',
        (seen, { ballot, from, held }) =>
          isBallotNamed(seen.serverBefore.leader.context.ballot, ballot) &&
          !['leading', 'electing'].includes(seen.server.leader.value) &&
          sender(seen) === from &&
          isHigher(held, ballot),
      ],
    ],
  ],
  'leader.leaveLead': [
    [
      [
        '{me} abandons {ballot}: it lacks ',
        ({ server, serverBefore }, { ballot }) =>
          isBallotNamed(serverBefore.leader.context.ballot, ballot) &&
          !['leading', 'electing'].includes(server.leader.value),
      ],
    ],
    [
      ['slot {slot}', (seen, { slot }) => lacksCleared(seen, slot, slot)],
      ['slots {first} to {last}', (seen, { first, last }) => lacksCleared(seen, first, last)],
    ],
    [
      [
        ', which {from} has applied and cleared. Only a server that has applied that much can lead.',
        (seen, { from }) => sender(seen) === from,
      ],
    ],
  ],
  'leader.noQuorum': [
    [
      [
        '{me} abandons {ballot}: it has not heard from a majority in time. Servers that still hear it would otherwise refuse to elect another leader.',
        ({ server, serverBefore, servers }, { ballot }) => {
          const { value, context } = serverBefore.leader;
          const heard =
            value === 'leading' ? (context.answered?.length ?? 0) + 1 : context.reports.length;
          const isOver = server.leader.value === 'following';
          return isBallotNamed(context.ballot, ballot) && isOver && 2 * heard <= servers.length;
        },
      ],
    ],
  ],
  'leader.askFirst': [
    [
      [
        '{me} still has not heard from {from}',
        ({ serverBefore }, { from }) =>
          !serverBefore.leader.context.heard && serverBefore.leader.context.seen?.server === from,
      ],
      [
        '{me} still has not heard from any leader',
        ({ serverBefore }) => !serverBefore.leader.context.heard,
      ],
    ],
    [
      [
        ': before starting an election, it asks the others for a pre-vote.',
        (seen) => seen.toAll('pre-vote', () => true) && seen.sent('p1a').length === 0,
      ],
    ],
  ],
  'leader.answerFirst': [
    [
      [
        '{me} tells {from} that it ',
        (seen, { from }) => seen.sent('pre-vote-reply', from).length > 0,
      ],
    ],
    [
      ['has not heard from a leader either.', (seen) => !answersLed(seen)],
      ['leads.', (seen) => answersLed(seen) && seen.server.leader.value === 'leading'],
      [
        'has not timed out on {to}.',
        (seen, { to }) =>
          answersLed(seen) &&
          seen.server.leader.context.seen?.server === to &&
          seen.server.leader.value === 'following',
      ],
    ],
  ],
  'leader.countUnled': [
    [
      [
        '{from} still has a leader, so {me} does not get that pre-vote.',
        ({ received }) => received?.kind === 'pre-vote-reply' && received.isLed,
      ],
      [
        '{me} ignores {from}’s pre-vote, which arrives too late.',
        (seen) => hearsUnled(seen) && unledCounted(seen.server) <= unledCounted(seen.serverBefore),
      ],
      [
        '{from} has not heard from a leader either, so {me} counts that pre-vote',
        (seen, { from }) => hearsUnled(seen) && isCountedUnled(seen, from),
      ],
    ],
    [
      ['', ({ server }) => server.leader.value !== 'leading'],
      ...tallyPhrases(({ server }) => unledCounted(server)),
    ],
  ],
  'leader.countPromise': [
    [['{me} counts ', () => true]],
    senderPhrases('promise of {ballot}', (seen, who, { ballot }) => hasPromised(seen, who, ballot)),
    overflowingTallyPhrases(({ server }) => server.leader.context.reports.length),
  ],
  'leader.ignorePromise': [
    [
      [
        '{me} ignores ',
        ({ server, serverBefore }, { from }) =>
          !hasReport(server, from) || hasReport(serverBefore, from),
      ],
    ],
    senderPhrases(
      'reply to prepare {ballot}',
      (seen, _, { ballot }) =>
        seen.received?.kind === 'p1b' && isBallotNamed(seen.received.ballot, ballot),
    ),
    [
      [
        ': {from} rejected that ballot, having promised {held}.',
        ({ received }, { held }) =>
          received?.kind === 'p1b' &&
          isBallotNamed(received.promised, held) &&
          !isBallotNamed(received.ballot, held),
      ],
      [': {me} has abandoned that ballot.', (seen) => !runsWith(seen)],
      [
        ': {from} has already been counted.',
        (seen, { from }) =>
          runsWith(seen) &&
          seen.server.leader.context.reports.some((report) => report.from === from),
      ],
    ],
  ],
  'leader.lead': [
    [
      [
        '{me} leads with {ballot}: ',
        ({ server }, { ballot }) =>
          server.leader.value === 'leading' && isBallotNamed(server.leader.context.ballot, ballot),
      ],
    ],
    [
      [
        'it has promises from {n} of {all} servers, a majority. ',
        (seen, stated) => isMajority(seen, stated) && promisers(seen).length >= stated.n,
      ],
    ],
    [
      [
        'The next command goes to slot {slot}.',
        ({ server }, { slot }) =>
          server.leader.context.nextSlot === slot && server.leader.context.proposals.size === 0,
      ],
      [
        'It has {open} open slot to finish first.',
        ({ server }, { open }) => open === 1 && server.leader.context.proposals.size === 1,
      ],
      [
        'It has {open} open slots to finish first.',
        ({ server }, { open }) => open > 1 && server.leader.context.proposals.size === open,
      ],
    ],
  ],
  'leader.adopt': [
    [
      [
        '{me} must propose {value} in slot {slot}, now with {ballot}: that value has the highest-ballot vote reported, at {earlier}, and may be chosen.',
        (seen, { value, slot, ballot, earlier }) =>
          asks(seen, slot, value, ballot) &&
          highestVote(seen, slot) !== null &&
          isBallotNamed(highestVote(seen, slot)?.ballot, earlier) &&
          isValueShownAs(highestVote(seen, slot)?.value, value),
      ],
    ],
  ],
  'leader.fillGap': [
    [
      [
        '{me} proposes a no-op in slot {slot}: its majority reports no accepted value there, and nothing after a hole can be applied.',
        (seen, { slot }) => asks(seen, slot, 'a no-op') && highestVote(seen, slot) === null,
      ],
    ],
  ],
  'leader.propose': [
    [
      [
        '{me} believes it leads, so it proposes {value} in slot {slot} with {ballot} without another phase 1.',
        (seen, { value, slot, ballot }) =>
          asks(seen, slot, value, ballot) && seen.sent('p1a').length === 0,
      ],
    ],
  ],
  'leader.proposeNothing': [
    [
      [
        '{me} receives the request for {value} again: ',
        ({ server, serverBefore }) =>
          isUnchanged(serverBefore.leader.context.proposals, server.leader.context.proposals),
      ],
    ],
    [
      [
        'that request is decided in slot {slot} already.',
        ({ server }, { slot }) =>
          slot <= server.learner.context.executed ||
          getAt(server.learner.context.decided, slot) !== undefined,
      ],
      [
        'that request is proposed in slot {slot} already.',
        (seen, { slot }) =>
          proposalAt(seen, slot) !== undefined &&
          getAt(seen.server.learner.context.decided, slot) === undefined,
      ],
    ],
  ],
  'leader.dropRequest': [
    [
      [
        '{me} drops the request for {value}: it does not lead',
        ({ server, isSilent }) => server.leader.value !== 'leading' && isSilent,
      ],
    ],
    [
      ['.', ({ server, node }) => server.leader.context.seen?.server === node],
      [' and knows of no leader.', ({ server }) => server.leader.context.seen === null],
      [
        ' and believes that {to} does.',
        ({ server, node }, { to }) => to !== node && server.leader.context.seen?.server === to,
      ],
    ],
  ],
  'leader.countVote': [
    [
      [
        '{me} counts its own vote in slot {slot} at {ballot}',
        (seen, { slot, ballot }) => seen.votersOf(slot, ballot).includes(seen.node),
      ],
      [
        '{me} counts {from}’s vote in slot {slot} at {ballot}',
        (seen, { from, slot, ballot }) =>
          from !== seen.node && seen.votersOf(slot, ballot).includes(from),
      ],
    ],
    overflowingTallyPhrases((seen) => votesCounted(seen)),
  ],
  'leader.decide': [
    [
      [
        '{me} has votes for {value} in slot {slot} at {ballot} from {n} of {all} servers, a majority. {me} decides that value.',
        (seen, stated) =>
          isMajority(seen, stated) &&
          seen.votersOf(stated.slot, stated.ballot, stated.value).length >= stated.n &&
          isDecidedHere(seen, stated.slot, stated.value),
      ],
    ],
  ],
  'leader.ignoreVote': [
    [
      [
        '{me} does not count ',
        ({ server, serverBefore }, { from, slot }) =>
          !hasVote(server, slot, from) || hasVote(serverBefore, slot, from),
      ],
    ],
    senderPhrases(
      'reply to the accept for slot {slot}',
      ({ received }, _, { slot }) => received?.kind === 'p2b' && received.slot === slot,
    ),
    [
      [': that reply is for {ballot}, which {me} has abandoned.', (seen) => !runsWith(seen)],
      [
        ': that reply is for {ballot}, but {me}’s ballot is now {seen}.',
        ({ server, received }, { ballot, seen }) =>
          isBallotNamed(server.leader.context.ballot, seen) &&
          received?.kind === 'p2b' &&
          isBallotNamed(received.ballot, ballot) &&
          isHigher(seen, ballot),
      ],
      [
        ': that slot is cleared.',
        ({ server, received }) =>
          received?.kind === 'p2b' && received.slot <= server.learner.context.cleared,
      ],
      [
        ': {from} has already been counted.',
        (seen, { from }) =>
          seen.received?.kind === 'p2b' &&
          proposalAt(seen, seen.received.slot)?.votes.includes(from) === true,
      ],
    ],
  ],
  'leader.sendP1A': [
    [
      [
        '{me} sends {to} the prepare of {ballot} again: ',
        (seen, { to, ballot }) =>
          seen.sent('p1a', to).some((asked) => isBallotNamed(asked.ballot, ballot)),
      ],
    ],
    [
      [
        '{from} replied that it has promised only {held}, and so cannot vote.',
        (seen, { held }) => answered(seen, held),
      ],
      [
        '{from} replied that it has promised no ballot, and so cannot vote.',
        (seen) => answered(seen, '–'),
      ],
    ],
  ],
  'leader.beat': [
    [
      [
        '{me}',
        (seen) => seen.toAll('heartbeat', () => true) && seen.server.leader.value === 'leading',
      ],
    ],
    [
      [' sends a heartbeat: it is alive.', ({ server }) => server.learner.context.executed === 0],
      [
        '’s heartbeat says that the log is decided up to slot {last}.',
        (seen, { last }) =>
          isAllDecided(seen, last) &&
          seen.toAll('heartbeat', ({ decidedUpTo }) => decidedUpTo === last),
      ],
      [
        '’s heartbeat says that the log is decided up to slot {last}, and applied everywhere up to slot {n}.',
        (seen, { last, n }) => announcesProgress(seen, last, n),
      ],
      [
        '’s heartbeat says that the log is decided and applied everywhere up to slot {last}.',
        (seen, { last }) => announcesProgress(seen, last, last),
      ],
    ],
  ],
  'leader.resend': [
    [
      [
        '{me} retransmits the accept for slot {slot}: it has no majority there yet.',
        (seen, { slot }) => asksAgain(seen, [slot]),
      ],
      [
        '{me} retransmits the accept for slots {slots}: it has no majority there yet.',
        (seen, { slots }) => slots.length > 1 && asksAgain(seen, slots),
      ],
    ],
  ],
  'leader.noteExecuted': [
    [
      [
        '{me} learns that {from} has applied nothing yet',
        (seen, { from }) =>
          seen.received?.kind === 'heartbeat-reply' &&
          seen.received.executed === 0 &&
          sender(seen) === from,
      ],
      [
        '{me} learns that {from} has applied everything up to slot {last}',
        (seen, { from, last }) =>
          (seen.after.facts.executed[from - 1] ?? 0) >= last && sender(seen) === from,
      ],
    ],
    [
      ['.', () => true],
      [
        ': now every server has applied everything up to slot {n}.',
        (seen, { n }) => hasEverybodyExecuted(seen, n),
      ],
    ],
  ],
  'leader.teach': [
    [['{from} reported that it is behind, so ', lacks]],
    [
      [
        '{me} tells {to} what is decided in ',
        (seen, { to }) => seen.sent('decision', to).length > 0,
      ],
    ],
    [
      ['slot {slot}.', (seen, { slot }) => teaches(seen, slot, slot)],
      [
        'slots {first} to {last}.',
        (seen, { first, last }) => first < last && teaches(seen, first, last),
      ],
    ],
  ],

  'learner.attach': [
    [
      ['{me} attaches its log, which holds no decided slots.', (seen) => attaches(seen, 0)],
      ['{me} attaches its log, which holds 1 decided slot.', (seen) => attaches(seen, 1)],
      ['{me} attaches its log, which holds {n} decided slots.', (seen, { n }) => attaches(seen, n)],
    ],
  ],
  'learner.merge': [
    [
      [
        '{me} merges the log that {from} attached, and learns what is decided in slot {slot}',
        (seen, { from, slot }) => sender(seen) === from && getMergedSlots(seen)[0] === slot,
      ],
    ],
    [
      ['.', (seen) => getMergedSlots(seen).length === 1],
      [' and 1 later slot.', (seen) => getMergedSlots(seen).length === 2],
      [' and {n} later slots.', (seen, { n }) => getMergedSlots(seen).length === n + 1],
    ],
  ],
  'learner.decide': [
    [
      [
        '{me} knows that {value} is decided in slot {slot}',
        (seen, { value, slot }) => isDecidedHere(seen, slot, value) && seen.isChosen(slot, value),
      ],
    ],
    [
      ['.', () => true],
      [
        ': {from} says so, and {me} accepted that value in {to}’s ballot.',
        (seen, { from, to }) =>
          sender(seen) === from &&
          seen.received?.kind !== 'decision' &&
          seen.received?.ballot.server === to,
      ],
      [
        ': {from} sent the decision.',
        (seen, { from, slot }) =>
          sender(seen) === from &&
          (seen.received?.kind === 'decision' || getMergedSlots(seen).includes(slot)),
      ],
    ],
  ],
  'learner.execute': [
    [
      ['{me} applies slot {slot}', (seen, { slot }) => executes(seen, slot, slot)],
      [
        '{me} applies slots {first} to {last}',
        (seen, { first, last }) => first < last && executes(seen, first, last),
      ],
    ],
    [
      [
        ': everything up to there is decided.',
        (seen) => isAllDecided(seen, seen.server.learner.context.executed),
      ],
    ],
  ],
  'learner.hole': [
    [
      [
        '{me} must not apply slot {last} yet: it does not yet know what is decided in slot {slot}.',
        ({ server: { learner } }, { last, slot }) =>
          getAt(learner.context.decided, last) !== undefined &&
          getAt(learner.context.decided, slot) === undefined &&
          learner.context.executed < slot &&
          slot < last,
      ],
    ],
  ],
  'learner.report': [
    [
      [
        '{me} answers {from}’s heartbeat: ',
        (seen, { from }) => seen.sent('heartbeat-reply', from).length > 0,
      ],
    ],
    [
      ['it has applied nothing yet.', ({ server }) => server.learner.context.executed === 0],
      [
        'it has applied everything up to slot {last}.',
        ({ server }, { last }) => server.learner.context.executed === last,
      ],
    ],
  ],
  'learner.lost': [
    [
      [
        '{me} lacks slot {slot}, which {from} has cleared: unless another server still has it, {me} can never catch up without a snapshot.',
        (seen, { slot, from }) =>
          sender(seen) === from && lacksCleared(seen, slot, slot) && !isHeldHere(seen, slot),
      ],
    ],
  ],

  'log.clear': [
    [
      [
        '{me} clears slot {slot}: every server has applied it.',
        (seen, { slot }) => clears(seen, slot, slot),
      ],
      [
        '{me} clears slots {first} to {last}: every server has applied them.',
        (seen, { first, last }) => first < last && clears(seen, first, last),
      ],
    ],
  ],
};

// Ballots and acceptors

const isHigher = (a: string, b: string) => compareBallots(ballotOf(a), ballotOf(b)) > 0;

const follows = ({ server }: ObservedEvent, ballot: string) =>
  isBallotNamed(server.acceptor.context.ballot, ballot);

const votesOf = ({ server }: ObservedEvent) => server.acceptor.context.accepted.size;

function sender({ outcome }: ObservedEvent): Address | null {
  return outcome.ended?.how === 'received' ? outcome.ended.wire.from : null;
}

function hasVotedAt(seen: ObservedEvent, earlier: string, value?: string): boolean {
  return seen.received?.kind === 'p2a'
    ? seen.votersOf(seen.received.slot, earlier, value).includes(seen.node)
    : true;
}

function hasPromised(seen: ObservedEvent, who: Address, ballot: string): boolean {
  const campaign = seen.after.facts.campaigns[seen.node - 1];
  return isBallotNamed(campaign?.ballot, ballot) && campaign?.promisers.includes(who) === true;
}

const promisers = ({ after, node }: ObservedEvent) =>
  after.facts.campaigns[node - 1]?.promisers ?? [];

// Leaders

/** Whether the server is leading or campaigning with the ballot of the message that it received. */
function runsWith({ server, received }: ObservedEvent): boolean {
  return (
    ['electing', 'leading'].includes(server.leader.value) &&
    received !== null &&
    'ballot' in received &&
    compareBallots(server.leader.context.ballot, received.ballot) === 0
  );
}

const hasReport = ({ leader }: MultiServerState, from: Address) =>
  leader.context.reports.some((report) => report.from === from);

const hasVote = ({ leader }: MultiServerState, slot: number, from: Address) =>
  getAt(leader.context.proposals, slot)?.votes.includes(from) === true;

const proposalAt = ({ server }: ObservedEvent, slot: number): LeaderProposal | undefined =>
  getAt(server.leader.context.proposals, slot);

function votesCounted(seen: ObservedEvent): number {
  const { received } = seen;
  return received?.kind === 'p2b' ? (proposalAt(seen, received.slot)?.votes.length ?? 0) : 1;
}

function asks(seen: ObservedEvent, slot: number, value: string, ballot?: string): boolean {
  const own = seen.server.leader.context.ballot;
  return (
    isValueShownAs(proposalAt(seen, slot)?.value, value) &&
    (ballot === undefined || isBallotNamed(own, ballot)) &&
    seen.toAll('p2a', (asked) => asked.slot === slot && isValueShownAs(asked.value, value))
  );
}

function highestVote({ server }: ObservedEvent, slot: number) {
  const votes = server.leader.context.reports.map(({ accepted }) => getAt(accepted, slot) ?? null);
  return votes.reduce(
    (best, vote) => (compareBallots(vote?.ballot ?? null, best?.ballot ?? null) > 0 ? vote : best),
    null,
  );
}

function answered({ received }: ObservedEvent, promised: string): boolean {
  return received !== null && 'promised' in received && isBallotNamed(received.promised, promised);
}

function asksAgain(seen: ObservedEvent, slots: readonly number[]): boolean {
  return slots.every((slot) => {
    const votes = proposalAt(seen, slot)?.votes ?? [];
    const silent = seen.others.filter((server) => !votes.includes(server));
    return (
      votes.length < seen.majority && seen.toAll('p2a', (asked) => asked.slot === slot, silent)
    );
  });
}

function teaches(seen: ObservedEvent, first: number, last: number): boolean {
  return seen
    .sent('decision')
    .every(
      (sentMessage) =>
        sentMessage.first === first &&
        sentMessage.values.length === last - first + 1 &&
        sentMessage.values.every((value, i) => seen.hasChosen(first + i, value)),
    );
}

/**
 * Whether the server `from` is behind, according to the heartbeat reply just received from it. The
 * decisions sent to it must start after the slot that it reported as executed.
 */
function lacks(seen: ObservedEvent, { from }: PlaceholderValues): boolean {
  const { received } = seen;
  if (received?.kind !== 'heartbeat-reply' || sender(seen) !== from) return false;
  return seen.sent('decision', from).every(({ first }) => first > received.executed);
}

const answersLed = (seen: ObservedEvent) => seen.sent('pre-vote-reply').some(({ isLed }) => isLed);

const hearsUnled = ({ received }: ObservedEvent) =>
  received?.kind === 'pre-vote-reply' && !received.isLed;

const unledCounted = ({ leader }: MultiServerState) => leader.context.inquiry?.unled.length ?? 0;

/**
 * Whether the server has counted the pre-vote of `from`. This is assumed if the server started an
 * election at once, because it has then already discarded its count.
 */
const isCountedUnled = ({ server }: ObservedEvent, from: Address) =>
  server.leader.value === 'electing' ||
  server.leader.context.inquiry?.unled.includes(from) === true;

// The log

function isDecidedHere(
  { server: { learner } }: ObservedEvent,
  slot: number,
  value: string,
): boolean {
  const { decided, cleared } = learner.context;
  return slot <= cleared || isValueShownAs(getAt(decided, slot), value);
}

function isAllDecided(seen: ObservedEvent, last: number): boolean {
  for (let slot = 1; slot <= last; slot++) if (seen.factsAt(slot).chosen.length === 0) return false;
  return seen.server.learner.context.executed >= last;
}

const hasEverybodyExecuted = ({ after }: ObservedEvent, last: number) =>
  after.facts.executed.every((executed) => executed >= last);

const announcesProgress = (seen: ObservedEvent, decided: number, applied: number) =>
  isAllDecided(seen, decided) &&
  hasEverybodyExecuted(seen, applied) &&
  seen.toAll(
    'heartbeat',
    ({ decidedUpTo, cleared }) => decidedUpTo === decided && cleared === applied,
  );

/**
 * Whether the server has yet to execute the slots from `first` to `last`, although the sender of
 * the received message has garbage-collected them.
 */
function lacksCleared({ server, received }: ObservedEvent, first: number, last: number): boolean {
  const cleared = received !== null && 'cleared' in received ? received.cleared : 0;
  return server.learner.context.executed === first - 1 && last <= cleared;
}

const isHeldHere = ({ server }: ObservedEvent, slot: number) =>
  getAt(server.learner.context.decided, slot) !== undefined;

function executes({ server, serverBefore }: ObservedEvent, first: number, last: number): boolean {
  return serverBefore.learner.context.executed < first && server.learner.context.executed >= last;
}

function clears(seen: ObservedEvent, first: number, last: number): boolean {
  const { server, serverBefore } = seen;
  return (
    serverBefore.learner.context.cleared === first - 1 &&
    server.learner.context.cleared === last &&
    hasEverybodyExecuted(seen, last)
  );
}

function attaches(seen: ObservedEvent, size: number): boolean {
  const sent = [...seen.sent('p2a'), ...seen.sent('p2b')];
  return sent.length > 0 && sent.every(({ decided }) => decided?.size === size);
}

/**
 * Returns the slots that the server decided in this event by merging the log attached to the
 * received message.
 */
function getMergedSlots({ received, serverBefore, server }: ObservedEvent): number[] {
  if (!received || !('decided' in received) || !received.decided) return [];
  return keysFrom(received.decided, 1).filter(
    (slot) =>
      getAt(serverBefore.learner.context.decided, slot) === undefined &&
      getAt(server.learner.context.decided, slot) !== undefined,
  );
}
