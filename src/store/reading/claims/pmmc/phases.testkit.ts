import { keysFrom } from '../../../../base/intMap';
import { factsOf } from '../../../../check/facts';
import { membersAt, quorumAt } from '../../../../cluster/members';
import { majorityOf } from '../../../../protocol/quorum';
import { is, isAbove, isSame, type Seen } from '../seen.testkit';
import { whose } from '../shared.testkit';
import {
  before,
  type ClaimsOf,
  hasPromised,
  hears,
  now,
  promisers,
  says,
  sends,
  slotOutOf,
} from './roles.testkit';

const isMajorityOfSome = (seen: Seen, n: number) =>
  now(seen).leader?.context.configurations.some(
    ({ acceptors }) => majorityOf(acceptors.length) === n,
  ) === true;

const commanderWaits = (seen: Seen, slot: number, ballot: string, who: number) =>
  now(seen).commanders?.some(
    ({ context }) =>
      context.slot === slot && is(context.ballot, ballot) && context.waitfor.includes(who),
  );

const slotsVotedIn = (seen: Seen) =>
  keysFrom(seen.before.facts.instances, 0).filter(
    (slot) => seen.factsBefore(slot).ballots.length > 0,
  ).length;

/** What each sentence about a scout or a commander claims. */
export const PHASE_CLAIMS: ClaimsOf<'scout' | 'commander'> = {
  'scout.begin': says(
    '{me}’s scout for {ballot} asks {servers} to follow that ballot.',
    (seen, { ballot, servers }) => sends(seen, servers, 'p1a', { ballot }),
  ),
  'scout.askAgain': says(
    '{me}’s scout for {ballot} has no answer from {servers} and asks again.',
    (seen, { ballot, servers }) =>
      sends(seen, servers, 'p1a', { ballot }) &&
      before(seen).scouts?.some(({ context }) => isSame(context.waitfor, servers)) === true,
  ),
  'scout.count': [
    [['{me}’s scout counts ', (seen, { ballot, n }) => n <= promisers(seen, ballot)]],
    whose('promise of {ballot}', (seen, who, { ballot }) => hasPromised(seen, who, ballot)),
    [
      [
        ': {n} of the {needed} it needs.',
        (seen, { n, needed }) => n < needed && isMajorityOfSome(seen, needed),
      ],
    ],
  ],
  'scout.adopted': [
    [
      [
        '{me}’s scout returns: {ballot} is adopted, {needed} ',
        (seen, { ballot, needed }) =>
          needed <= promisers(seen, ballot) && isMajorityOfSome(seen, needed),
      ],
    ],
    [
      ['acceptor, a majority, promised. ', (_, { needed }) => needed === 1],
      ['acceptors, a majority, promised. ', (_, { needed }) => needed > 1],
    ],
    [
      [
        'It brings nothing accepted.',
        (seen) => seen.outcome.explanations.some(({ because }) => because.pvalues === 0),
      ],
      ['It brings what is accepted in 1 slot.', (seen) => slotsVotedIn(seen) > 0],
      ['It brings what is accepted in {n} slots.', (seen, { n }) => slotsVotedIn(seen) >= n],
    ],
  ],
  'scout.preempted': says(
    '{me}’s scout for {ballot} gives up: {from} has promised {held}, which is higher.',
    (seen, { ballot, held, from }) =>
      isAbove(held, ballot) &&
      hasPromised(seen, from, held) &&
      hears(seen, from, 'p1b', { promised: held }),
  ),
  'scout.stop': says(
    '{me}’s scout for {ballot} stops: the configuration that began at slot {slot} has ended, and all its slots are decided.',
    (seen, { slot }) =>
      now(seen).scouts?.every(({ context }) => context.configuration.since !== slot) === true &&
      seen.servers.some((one) =>
        now(seen, one).replica?.context.configurations.some(
          ({ since }) => slot < since && since <= slotOutOf(seen, one),
        ),
      ),
  ),
  'scout.late': [
    [['{me} has no use for ', (seen) => isSame(before(seen).scouts, now(seen).scouts)]],
    whose('P1B for {ballot}: no scout waits for it any more.', (seen, who, { ballot }) =>
      hears(seen, who, 'p1b', { ballot }),
    ),
  ],
  'commander.begin': says(
    '{me}’s commander of slot {slot} asks {servers} to accept {value} at {ballot}.',
    (seen, { ballot, value, servers, slot }) =>
      isSame(membersAt(seen.after.world, slot), servers) &&
      sends(seen, servers, 'p2a', { slot, value, ballot }),
  ),
  'commander.askAgain': says(
    '{me}’s commander of slot {slot} has no vote from {servers} and asks again.',
    (seen, { servers, slot }) =>
      sends(seen, servers, 'p2a', { slot }) &&
      before(seen).commanders?.some(({ context }) => isSame(context.waitfor, servers)) === true,
  ),
  'commander.count': [
    [
      [
        '{me}’s commander of slot {slot} counts that its own acceptor',
        (seen, { ballot, slot }) => seen.votersOf(slot, ballot).includes(seen.node),
      ],
      [
        '{me}’s commander of slot {slot} counts that {from}',
        (seen, { ballot, from, slot }) => seen.votersOf(slot, ballot).includes(from),
      ],
    ],
    [
      [
        ' accepted at {ballot}: {n} of the {needed} it needs.',
        (seen, { ballot, slot, n, needed }) =>
          n <= seen.votersOf(slot, ballot).length &&
          n < needed &&
          needed === quorumAt(seen.after.world, slot),
      ],
    ],
  ],
  'commander.decide': [
    [
      ['{me}’s commander of slot {slot} is done: {n} acceptor', (_, { n }) => n === 1],
      ['{me}’s commander of slot {slot} is done: {n} acceptors', (_, { n }) => n > 1],
    ],
    [
      [
        ', a majority, accepted {value} at {ballot}. ',
        (seen, { ballot, value, slot, n }) =>
          n === quorumAt(seen.after.world, slot) && seen.votersOf(slot, ballot, value).length >= n,
      ],
    ],
    [
      [
        'It is decided, and every replica is told.',
        (seen, { value, slot }) =>
          seen.isChosen(slot, value) &&
          sends(seen, now(seen).replicas ?? seen.servers, 'decision', { first: slot }),
      ],
    ],
  ],
  'commander.preempted': says(
    '{me}’s commander of slot {slot} gives up {ballot}: {from} has promised {held}, which is higher.',
    (seen, { ballot, held, from, slot }) =>
      isAbove(held, ballot) &&
      hasPromised(seen, from, held) &&
      !commanderWaits(seen, slot, ballot, from),
  ),
  'commander.sendP1A': [
    [
      [
        '{me}’s commander sends {to} the P1A of {ballot}: {from} could not accept, for it followed ',
        (seen, { ballot, from, to }) =>
          sends(seen, [to], 'p1a', { ballot }) && hears(seen, from, 'p2b', { accepted: false }),
      ],
    ],
    [
      [
        'only {held}.',
        (seen, { ballot, held, from }) =>
          isAbove(ballot, held) && hears(seen, from, 'p2b', { promised: held }),
      ],
      ['no ballot.', (seen) => seen.received?.kind === 'p2b' && seen.received.promised === null],
    ],
  ],
  'commander.stop': says(
    '{me}’s commander of slot {slot} stops: that slot is already decided.',
    (seen, { slot }) => factsOf(seen.after.facts, slot).chosen.length > 0,
  ),
  'commander.late': says(
    '{me} has no use for {from}’s P2B for slot {slot} at {ballot}: no commander waits for it any more.',
    (seen, { ballot, from, slot }) =>
      hears(seen, from, 'p2b', { slot, ballot }) && !commanderWaits(seen, slot, ballot, from),
  ),
};
