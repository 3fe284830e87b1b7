import { getAt } from '../../../../base/intMap';
import { majorityOf } from '../../../../protocol/quorum';
import { is, isAbove, type Seen, shows } from '../seen.testkit';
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

const leaderOf = (seen: Seen) => now(seen).leader?.context;

function wants(seen: Seen, slot: number, value: string): boolean {
  const leader = leaderOf(seen);
  return !!leader && shows(getAt(leader.proposals, slot)?.value, value);
}

const isOwn = (seen: Seen, ballot: string) => ballot.endsWith(`.${seen.me}`);
const isPassive = (seen: Seen) => leaderOf(seen)?.adoptedIn.length === 0;

/** What each sentence about a leader claims. */
export const LEADER_CLAIMS: ClaimsOf<'leader'> = {
  'leader.sendScouts': [
    [
      ['{me}’s leader sends out a scout for {ballot}.', (seen, { ballot }) => isOwn(seen, ballot)],
      [
        '{me}’s leader sends out a scout for {ballot}, above {held}, which preempted it.',
        (seen, { ballot, held }) => isOwn(seen, ballot) && isAbove(ballot, held),
      ],
    ],
  ],
  'leader.active': says(
    '{me}’s leader is active: its scout came back, a majority of the acceptors has promised {ballot}.',
    (seen, { ballot }) =>
      leaderOf(seen)?.configurations.some(
        ({ acceptors }) =>
          acceptors.filter((one) => hasPromised(seen, one, ballot)).length >=
          majorityOf(acceptors.length),
      ) === true,
  ),
  'leader.ignoreAdopted': says(
    '{me}’s leader ignores a second report that {ballot} is adopted: within one ballot it must not change what it proposes.',
    (seen, { ballot }) =>
      is(leaderOf(seen)?.ballot, ballot) &&
      before(seen).leader?.value === 'active' &&
      before(seen).leader?.context.proposals === leaderOf(seen)?.proposals,
  ),
  'leader.respect': [
    [
      [
        '{me}’s leader must ask for {value} in slot {slot}',
        (seen, { value, slot }) => wants(seen, slot, value),
      ],
      [
        '{me}’s leader must ask for {value} in slot {slot}, not {own} as it wished',
        (seen, { value, slot }) => wants(seen, slot, value),
      ],
    ],
    [
      [
        ': somebody accepted it at {ballot}, and it may be chosen.',
        (seen, { ballot, value, slot }) => seen.votersOf(slot, ballot, value).length > 0,
      ],
    ],
  ],
  'leader.note': [
    [['{me}’s leader hears that ', (seen) => leaderOf(seen) !== undefined]],
    whose('replica wants {value} in slot {slot}', (seen, who, { slot, value }) =>
      hears(seen, who, 'propose', { slot, value }),
    ),
    [
      [
        ', and notes it.',
        (seen, { value, slot }) =>
          wants(seen, slot, value) ||
          seen.outcome.explanations.some(({ rule }) => rule === 'leader.respect'),
      ],
      [
        ', and stays with {other}, which it has there already.',
        (seen, { other, slot }) => wants(seen, slot, other),
      ],
    ],
  ],
  'leader.answerDecided': says(
    '{me}’s leader tells {to}’s replica that slot {slot} is decided: {value}.',
    (seen, { value, to, slot }) =>
      seen.isChosen(slot, value) && sends(seen, [to], 'decision', { first: slot }),
  ),
  'leader.passOverCleared': [
    [['{me}’s leader ignores ', (_, { slot, last }) => slot <= last]],
    whose('proposal for slot {slot}', (seen, who, { slot }) =>
      hears(seen, who, 'propose', { slot }),
    ),
    [
      [
        ': everything up to slot {last} is cleared, and other replicas know it.',
        (seen, { last }) =>
          leaderOf(seen)?.cleared === last &&
          seen.servers.some((one) => slotOutOf(seen, one) > last),
      ],
    ],
  ],
  'leader.preempted': [
    [
      [
        '{me}’s leader is preempted: {held} is above its {earlier}. ',
        (seen, { held, earlier }) =>
          isAbove(held, earlier) && isOwn(seen, earlier) && promisers(seen, held) > 0,
      ],
    ],
    [
      [
        'It tries {ballot} at once.',
        (seen, { ballot, held }) => leaderOf(seen)?.preemption === 'retry' && isAbove(ballot, held),
      ],
      [
        'It pauses, and then tries {ballot}.',
        (seen, { ballot, held }) => seen.hasTimer('backoff') && isAbove(ballot, held),
      ],
      [
        'It stays passive as long as {to} answers its pings.',
        (seen, { held, to }) => seen.hasTimer('heartbeatCheck') && held.endsWith(`.S${to}`),
      ],
    ],
  ],
  'leader.noteHigher': says(
    '{me}’s leader hears of {held}, higher still: its next ballot will be {ballot}.',
    (seen, { ballot, held }) => is(leaderOf(seen)?.ballot, ballot) && isAbove(ballot, held),
  ),
  'leader.ping': [
    [
      [
        '{me}’s leader has no answer from {to} and pings it once more.',
        (seen, { to }) => before(seen).leader?.context.heard === false && sends(seen, [to], 'ping'),
      ],
      [
        '{me}’s leader pings {to}, which preempted it: as long as that one lives, it stays passive.',
        (seen, { to }) => isPassive(seen) && sends(seen, [to], 'ping'),
      ],
    ],
  ],
  'leader.pong': says('{me}’s leader answers {to}: it is alive.', (seen, { to }) =>
    sends(seen, [to], 'pong'),
  ),
  'leader.hearPong': [
    [
      [
        '{me}’s leader hears from {from}, but only of {ballot}, which is lower than what it waits for.',
        (seen, { ballot, from }) =>
          hears(seen, from, 'pong', { ballot }) && !is(leaderOf(seen)?.preemptedBy, ballot),
      ],
      [
        '{me}’s leader hears from {from} that {ballot} is in use: it stays passive.',
        (seen, { ballot, from }) => hears(seen, from, 'pong', { ballot }) && isPassive(seen),
      ],
    ],
  ],
};
