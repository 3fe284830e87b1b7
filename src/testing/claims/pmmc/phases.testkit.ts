import { getSlotFacts } from '#engine/safety/recordFacts';
import { keysFrom } from '#lib/intMap';
import { getAcceptorsAt, getQuorumSizeAt } from '#protocols/registry/members';
import { majoritySize } from '#protocols/shared/quorum';
import {
  isBallotNamed,
  isBallotNameHigher,
  isUnchanged,
  type ObservedEvent,
} from '../observedEvent.testkit.ts';
import { senderPhrases } from '../sharedPhrases.testkit.ts';
import {
  countPromises,
  getServerAfter,
  getServerBefore,
  getSlotOut,
  hasPromised,
  type RoleClaims,
  receivesMessage,
  sendsMessage,
  singlePhraseClaim,
} from './roles.testkit.ts';

const isMajorityOfSome = (seen: ObservedEvent, n: number) =>
  getServerAfter(seen).leader?.context.configurations.some(
    ({ acceptors }) => majoritySize(acceptors.length) === n,
  ) === true;

const commanderWaits = (seen: ObservedEvent, slot: number, ballot: string, who: number) =>
  getServerAfter(seen).commanders?.some(
    ({ context }) =>
      context.slot === slot &&
      isBallotNamed(context.ballot, ballot) &&
      context.waitfor.includes(who),
  );

const slotsVotedIn = (seen: ObservedEvent) =>
  keysFrom(seen.before.facts.instances, 0).filter(
    (slot) => seen.factsBefore(slot).ballots.length > 0,
  ).length;

/**
 * For each PMMC scout or commander rule, the phrases that its caption may use, each with a check
 * that the phrase is true of the event.
 */
export const PHASE_CLAIMS: RoleClaims<'scout' | 'commander'> = {
  'scout.begin': singlePhraseClaim(
    '{me}’s scout for {ballot} asks {servers} to promise that ballot.',
    (seen, { ballot, servers }) => sendsMessage(seen, servers, 'p1a', { ballot }),
  ),
  'scout.askAgain': singlePhraseClaim(
    '{me}’s scout for {ballot} has no reply from {servers} and retransmits.',
    (seen, { ballot, servers }) =>
      sendsMessage(seen, servers, 'p1a', { ballot }) &&
      getServerBefore(seen).scouts?.some(({ context }) => isUnchanged(context.waitfor, servers)) ===
        true,
  ),
  'scout.count': [
    [['{me}’s scout counts ', (seen, { ballot, n }) => n <= countPromises(seen, ballot)]],
    senderPhrases('promise of {ballot}', (seen, who, { ballot }) => hasPromised(seen, who, ballot)),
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
        '{me}’s scout for {ballot} has promises from {needed} ',
        (seen, { ballot, needed }) =>
          needed <= countPromises(seen, ballot) && isMajorityOfSome(seen, needed),
      ],
    ],
    [
      ['acceptor, a majority. ', (_, { needed }) => needed === 1],
      ['acceptors, a majority. ', (_, { needed }) => needed > 1],
    ],
    [
      [
        'The scout reports no accepted values.',
        (seen) => seen.outcome.explanations.some(({ because }) => because.pvalues === 0),
      ],
      ['The scout reports accepted values for 1 slot.', (seen) => slotsVotedIn(seen) > 0],
      [
        'The scout reports accepted values for {n} slots.',
        (seen, { n }) => slotsVotedIn(seen) >= n,
      ],
    ],
  ],
  'scout.preempted': singlePhraseClaim(
    '{me}’s scout for {ballot} gives up: {from} has promised {held}, which is higher.',
    (seen, { ballot, held, from }) =>
      isBallotNameHigher(held, ballot) &&
      hasPromised(seen, from, held) &&
      receivesMessage(seen, from, 'p1b', { promised: held }),
  ),
  'scout.stop': singlePhraseClaim(
    '{me}’s scout for {ballot} stops: the configuration that began at slot {slot} has ended, and all its slots are decided.',
    (seen, { slot }) =>
      getServerAfter(seen).scouts?.every(({ context }) => context.configuration.since !== slot) ===
        true &&
      seen.servers.some((one) =>
        getServerAfter(seen, one).replica?.context.configurations.some(
          ({ since }) => slot < since && since <= getSlotOut(seen, one),
        ),
      ),
  ),
  'scout.late': [
    [
      [
        '{me} ignores ',
        (seen) => isUnchanged(getServerBefore(seen).scouts, getServerAfter(seen).scouts),
      ],
    ],
    senderPhrases(
      'reply to prepare {ballot}: no scout is waiting for it.',
      (seen, who, { ballot }) => receivesMessage(seen, who, 'p1b', { ballot }),
    ),
  ],
  'commander.begin': singlePhraseClaim(
    '{me}’s commander of slot {slot} asks {servers} to accept {value} at {ballot}.',
    (seen, { ballot, value, servers, slot }) =>
      isUnchanged(getAcceptorsAt(seen.after.world, slot), servers) &&
      sendsMessage(seen, servers, 'p2a', { slot, value, ballot }),
  ),
  'commander.askAgain': singlePhraseClaim(
    '{me}’s commander of slot {slot} has no vote from {servers} and retransmits.',
    (seen, { servers, slot }) =>
      sendsMessage(seen, servers, 'p2a', { slot }) &&
      getServerBefore(seen).commanders?.some(({ context }) =>
        isUnchanged(context.waitfor, servers),
      ) === true,
  ),
  'commander.count': [
    [
      [
        '{me}’s commander of slot {slot} counts its own',
        (seen, { ballot, slot }) => seen.votersOf(slot, ballot).includes(seen.node),
      ],
      [
        '{me}’s commander of slot {slot} counts {from}’s',
        (seen, { ballot, from, slot }) => seen.votersOf(slot, ballot).includes(from),
      ],
    ],
    [
      [
        ' vote at {ballot}: {n} of the {needed} it needs.',
        (seen, { ballot, slot, n, needed }) =>
          n <= seen.votersOf(slot, ballot).length &&
          n < needed &&
          needed === getQuorumSizeAt(seen.after.world, slot),
      ],
    ],
  ],
  'commander.decide': [
    [
      [
        '{me}’s commander of slot {slot} has votes for {value} at {ballot} from {n} acceptor',
        (_, { n }) => n === 1,
      ],
      [
        '{me}’s commander of slot {slot} has votes for {value} at {ballot} from {n} acceptors',
        (_, { n }) => n > 1,
      ],
    ],
    [
      [
        ', a majority. ',
        (seen, { ballot, value, slot, n }) =>
          n === getQuorumSizeAt(seen.after.world, slot) &&
          seen.votersOf(slot, ballot, value).length >= n,
      ],
    ],
    [
      [
        'It sends the decision to every replica.',
        (seen, { value, slot }) =>
          seen.isChosen(slot, value) &&
          sendsMessage(seen, getServerAfter(seen).replicas ?? seen.servers, 'decision', {
            first: slot,
          }),
      ],
    ],
  ],
  'commander.preempted': singlePhraseClaim(
    '{me}’s commander of slot {slot} abandons {ballot}: {from} has promised {held}, which is higher.',
    (seen, { ballot, held, from, slot }) =>
      isBallotNameHigher(held, ballot) &&
      hasPromised(seen, from, held) &&
      !commanderWaits(seen, slot, ballot, from),
  ),
  'commander.sendP1A': [
    [
      [
        '{me}’s commander sends {to} the prepare of {ballot}: {from} could not accept, because it had promised ',
        (seen, { ballot, from, to }) =>
          sendsMessage(seen, [to], 'p1a', { ballot }) &&
          receivesMessage(seen, from, 'p2b', { accepted: false }),
      ],
    ],
    [
      [
        'only {held}.',
        (seen, { ballot, held, from }) =>
          isBallotNameHigher(ballot, held) &&
          receivesMessage(seen, from, 'p2b', { promised: held }),
      ],
      ['no ballot.', (seen) => seen.received?.kind === 'p2b' && seen.received.promised === null],
    ],
  ],
  'commander.stop': singlePhraseClaim(
    '{me}’s commander of slot {slot} stops: that slot is already decided.',
    (seen, { slot }) => getSlotFacts(seen.after.facts, slot).chosen.length > 0,
  ),
  'commander.late': singlePhraseClaim(
    '{me} ignores {from}’s reply to the accept for slot {slot} at {ballot}: no commander is waiting for it.',
    (seen, { ballot, from, slot }) =>
      receivesMessage(seen, from, 'p2b', { slot, ballot }) &&
      !commanderWaits(seen, slot, ballot, from),
  ),
};
