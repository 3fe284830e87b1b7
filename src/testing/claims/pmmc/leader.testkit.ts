import { getAt } from '#lib/intMap';
import { majoritySize } from '#protocols/shared/quorum';
import {
  isBallotNamed,
  isBallotNameHigher,
  isValueShownAs,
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

const leaderOf = (seen: ObservedEvent) => getServerAfter(seen).leader?.context;

function wants(seen: ObservedEvent, slot: number, value: string): boolean {
  const leader = leaderOf(seen);
  return !!leader && isValueShownAs(getAt(leader.proposals, slot)?.value, value);
}

const isOwn = (seen: ObservedEvent, ballot: string) => ballot.endsWith(`.${seen.me}`);
const isScouting = (seen: ObservedEvent) => getServerAfter(seen).leader?.value === 'scouting';
const isPassive = (seen: ObservedEvent) => leaderOf(seen)?.adoptedIn.length === 0;

/**
 * For each PMMC leader rule, the phrases that its caption may use, each with a check that the
 * phrase is true of the event.
 */
export const LEADER_CLAIMS: RoleClaims<'leader'> = {
  'leader.sendScouts': [
    [
      ['{me}’s leader spawns a scout for {ballot}.', (seen, { ballot }) => isOwn(seen, ballot)],
      [
        '{me}’s leader has timed out on {to}, and spawns a scout for {ballot}.',
        (seen, { ballot, to }) =>
          seen.event.type === 'fire' &&
          isOwn(seen, ballot) &&
          getServerBefore(seen).leader.context.preemptedBy.server === to,
      ],
      [
        '{me}’s leader spawns a scout for {ballot}, above {held}, which preempted it.',
        (seen, { ballot, held }) => isOwn(seen, ballot) && isBallotNameHigher(ballot, held),
      ],
    ],
  ],
  'leader.active': singlePhraseClaim(
    '{me}’s leader is active: its scout reports that a majority of the acceptors has promised {ballot}.',
    (seen, { ballot }) =>
      leaderOf(seen)?.configurations.some(
        ({ acceptors }) =>
          acceptors.filter((one) => hasPromised(seen, one, ballot)).length >=
          majoritySize(acceptors.length),
      ) === true,
  ),
  'leader.ignoreAdopted': singlePhraseClaim(
    '{me}’s leader ignores a second report that a majority promised {ballot}: within one ballot, a leader must not change what it proposes.',
    (seen, { ballot }) =>
      isBallotNamed(leaderOf(seen)?.ballot, ballot) &&
      getServerBefore(seen).leader?.value === 'active' &&
      getServerBefore(seen).leader?.context.proposals === leaderOf(seen)?.proposals,
  ),
  'leader.respect': [
    [
      [
        '{me}’s leader must propose {value} in slot {slot}',
        (seen, { value, slot }) => wants(seen, slot, value),
      ],
      [
        '{me}’s leader must propose {value} in slot {slot} instead of {own}',
        (seen, { value, slot }) => wants(seen, slot, value),
      ],
    ],
    [
      [
        ': that value has a vote at {ballot}, and may be chosen.',
        (seen, { ballot, value, slot }) => seen.votersOf(slot, ballot, value).length > 0,
      ],
    ],
  ],
  'leader.note': [
    [['{me}’s leader learns that ', (seen) => leaderOf(seen) !== undefined]],
    senderPhrases('replica proposes {value} in slot {slot}', (seen, who, { slot, value }) =>
      receivesMessage(seen, who, 'propose', { slot, value }),
    ),
    [
      [
        ', and holds that proposal.',
        (seen, { value, slot }) =>
          wants(seen, slot, value) ||
          seen.outcome.explanations.some(({ rule }) => rule === 'leader.respect'),
      ],
      [
        ', but keeps {other}, which it already has for that slot.',
        (seen, { other, slot }) => wants(seen, slot, other),
      ],
    ],
  ],
  'leader.answerDecided': singlePhraseClaim(
    '{me}’s leader tells {to}’s replica that slot {slot} is decided: {value}.',
    (seen, { value, to, slot }) =>
      seen.isChosen(slot, value) && sendsMessage(seen, [to], 'decision', { first: slot }),
  ),
  'leader.passOverCleared': [
    [['{me}’s leader ignores ', (_, { slot, last }) => slot <= last]],
    senderPhrases('proposal for slot {slot}', (seen, who, { slot }) =>
      receivesMessage(seen, who, 'propose', { slot }),
    ),
    [
      [
        ': everything up to slot {last} is cleared, and other replicas know it.',
        (seen, { last }) =>
          leaderOf(seen)?.cleared === last &&
          seen.servers.some((one) => getSlotOut(seen, one) > last),
      ],
    ],
  ],
  'leader.preempted': [
    [
      [
        '{me}’s leader is preempted: {held} is above its {earlier}. ',
        (seen, { held, earlier }) =>
          isBallotNameHigher(held, earlier) &&
          isOwn(seen, earlier) &&
          countPromises(seen, held) > 0,
      ],
    ],
    [
      [
        'That is its own ballot from before it lost its disk, so it tries {ballot}.',
        (seen, { ballot, held }) =>
          isOwn(seen, held) && isBallotNameHigher(ballot, held) && isScouting(seen),
      ],
      [
        'It retries with {ballot} immediately.',
        (seen, { ballot, held }) =>
          leaderOf(seen)?.preemption === 'retry' && isBallotNameHigher(ballot, held),
      ],
      [
        'It backs off, and then retries with {ballot}.',
        (seen, { ballot, held }) => seen.hasTimer('backoff') && isBallotNameHigher(ballot, held),
      ],
      [
        'It stays passive as long as {to} answers its pings.',
        (seen, { held, to }) => seen.hasTimer('heartbeatCheck') && held.endsWith(`.S${to}`),
      ],
    ],
  ],
  'leader.noteHigher': singlePhraseClaim(
    '{me}’s leader learns of an even higher ballot, {held}: its next ballot will be {ballot}.',
    (seen, { ballot, held }) =>
      isBallotNamed(leaderOf(seen)?.ballot, ballot) && isBallotNameHigher(ballot, held),
  ),
  'leader.ping': [
    [
      [
        '{me}’s leader has no reply from {to} and pings it again.',
        (seen, { to }) =>
          getServerBefore(seen).leader?.context.heard === false && sendsMessage(seen, [to], 'ping'),
      ],
      [
        '{me}’s leader pings {to}, which preempted it: it stays passive while that leader responds.',
        (seen, { to }) => isPassive(seen) && sendsMessage(seen, [to], 'ping'),
      ],
    ],
  ],
  'leader.pong': singlePhraseClaim('{me}’s leader answers {to}: it is alive.', (seen, { to }) =>
    sendsMessage(seen, [to], 'pong'),
  ),
  'leader.hearPong': [
    [
      [
        '{me}’s leader gets a pong from {from}, but for {ballot}, which is lower than the ballot that preempted it.',
        (seen, { ballot, from }) =>
          receivesMessage(seen, from, 'pong', { ballot }) &&
          !isBallotNamed(leaderOf(seen)?.preemptedBy, ballot),
      ],
      [
        '{me}’s leader learns that {from} is waiting for {ballot}, its own ballot from before it lost its disk: it stops waiting.',
        (seen, { ballot, from }) =>
          receivesMessage(seen, from, 'pong', { ballot }) &&
          isOwn(seen, ballot) &&
          isScouting(seen),
      ],
      [
        '{me}’s leader learns from {from} that {ballot} is in use: it stays passive.',
        (seen, { ballot, from }) =>
          receivesMessage(seen, from, 'pong', { ballot }) && isPassive(seen),
      ],
    ],
  ],
};
