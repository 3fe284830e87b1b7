import { membersAt } from '../../../../cluster/members';
import { is, isAbove, isSame, type Seen, shows } from '../seen.testkit';
import { whose } from '../shared.testkit';
import { before, type ClaimsOf, hears, now, says, sends, slotOutOf, slots } from './roles.testkit';

const followed = (seen: Seen) => before(seen).acceptor?.context.ballot;
const follows = (seen: Seen, ballot: string) => is(now(seen).acceptor?.context.ballot, ballot);
const reported = (seen: Seen) => before(seen).acceptor?.context.accepted.size;
const hasLease = (seen: Seen) => (now(seen).tenant?.context.granted ?? 0) > 0;
const holder = (seen: Seen) => now(seen).landlord?.context.holder;

function votedLast(seen: Seen, slot: number, ballot: string, value: string): boolean {
  const vote = seen.lastVoteBefore(slot);
  return is(vote?.ballot, ballot) && shows(vote?.value, value);
}

/** What each sentence about an acceptor, or about the lease that it grants, claims. */
export const ACCEPTOR_CLAIMS: ClaimsOf<'acceptor' | 'lease'> = {
  'acceptor.followBallot': [
    [
      [
        '{me}’s acceptor follows {ballot} from now on, in every slot: ',
        (seen, { ballot }) => follows(seen, ballot),
      ],
    ],
    [
      [
        'above {held}, which it followed. ',
        (seen, { ballot, held }) => is(followed(seen), held) && isAbove(ballot, held),
      ],
      ['it knows of no earlier ballot. ', (seen) => !followed(seen)],
    ],
    [
      ['It reports nothing accepted.', (seen) => !reported(seen)],
      ['It reports what is accepted in 1 slot.', (seen) => reported(seen) === 1],
      ['It reports what is accepted in {n} slots.', (seen, { n }) => reported(seen) === n],
    ],
  ],
  'acceptor.followStill': says(
    '{me}’s acceptor tells {to} once more that it follows {ballot}.',
    (seen, { ballot, to }) =>
      follows(seen, ballot) && sends(seen, [to], 'p1b', { promised: ballot }),
  ),
  'acceptor.refuseBallot': says(
    '{me}’s acceptor refuses {ballot}: it already follows {held}, which is higher.',
    (seen, { ballot, held }) =>
      (is(followed(seen), held) || follows(seen, held)) && isAbove(held, ballot),
  ),
  'acceptor.acceptPvalue': [
    [
      [
        '{me}’s acceptor accepts {value} in slot {slot} at {ballot}',
        (seen, { ballot, value, slot }) => seen.votersOf(slot, ballot, value).includes(seen.node),
      ],
    ],
    [
      [': that is the ballot it follows.', (seen, { ballot }) => follows(seen, ballot)],
      [
        ' once more: nothing changes.',
        (seen, { ballot, value, slot }) => votedLast(seen, slot, ballot, value),
      ],
      [
        ', as it did at {earlier}.',
        (seen, { earlier, value, slot }) => votedLast(seen, slot, earlier, value),
      ],
      [
        ', after {other} at {earlier}.',
        (seen, { earlier, other, slot }) => votedLast(seen, slot, earlier, other),
      ],
    ],
  ],
  'acceptor.refusePvalue': [
    [
      [
        '{me}’s acceptor does not accept slot {slot} at {ballot}: ',
        (seen) => seen.sent('p2b').every(({ accepted }) => !accepted),
      ],
    ],
    [
      [
        'it follows {held}, which is higher.',
        (seen, { ballot, held }) =>
          (is(followed(seen), held) || follows(seen, held)) && isAbove(held, ballot),
      ],
      [
        'it has not adopted that ballot, and follows {held}.',
        (seen, { ballot, held }) => is(followed(seen), held) && isAbove(ballot, held),
      ],
      ['it has not adopted that ballot, and follows none.', (seen) => !followed(seen)],
    ],
  ],
  'acceptor.passOverCleared': says(
    '{me}’s acceptor ignores a P2A for slot {slot}: everything up to slot {last} is cleared.',
    (seen, { slot, last }) => slot <= last && now(seen).acceptor?.context.cleared === last,
  ),
  'acceptor.refuseCleared': says(
    '{me}’s acceptor refuses a P2A for slot {slot}: everything up to slot {last} is decided and garbage-collected.',
    (seen, { slot, last }) =>
      slot <= last &&
      now(seen).acceptor?.context.cleared === last &&
      seen.servers.some((one) => slotOutOf(seen, one) > last),
  ),
  'acceptor.clearLog': [
    [
      [
        '{me} clears what was proposed and accepted in ',
        (seen) => !!(now(seen).acceptor ?? now(seen).leader),
      ],
    ],
    slots((seen, last) => (now(seen).acceptor ?? now(seen).leader)?.context.cleared === last),
    [
      [
        ': enough replicas have applied that much to teach the others.',
        (seen, { slot, last }) => seen.servers.some((one) => slotOutOf(seen, one) > (last ?? slot)),
      ],
    ],
  ],
  'lease.ask': [
    [['{me}’s replica asks {servers} ', (seen, { servers }) => sends(seen, servers, 'lease')]],
    [
      ['to prolong its lease.', (seen) => hasLease(seen)],
      [
        'for the lease.',
        (seen) =>
          !before(seen).tenant?.context.granted ||
          seen.outcome.explanations.some(({ rule }) => rule === 'lease.lapse'),
      ],
    ],
  ],
  'lease.count': [
    [
      [
        '{me}’s replica hears that its own acceptor grants it the lease.',
        (seen) => holder(seen) === seen.node,
      ],
      [
        '{me}’s replica hears that its own acceptor has granted the lease to another.',
        (seen) => holder(seen) !== seen.node,
      ],
      [
        '{me}’s replica hears that {from} grants it the lease.',
        (seen, { from }) => hears(seen, from, 'grant', { granted: true }),
      ],
      [
        '{me}’s replica hears that {from} has granted the lease to another.',
        (seen, { from }) => hears(seen, from, 'grant', { granted: false }),
      ],
    ],
  ],
  'lease.hold': says(
    '{me}’s replica holds the lease: a majority granted it. It deals with clients now.',
    (seen) => hasLease(seen),
  ),
  'lease.prolong': [
    [
      [
        '{me}’s replica holds the lease longer, and answers no read by itself before it has applied slot {slot}.',
        (seen, { slot }) => hasLease(seen) && now(seen).tenant?.context.upTo === slot,
      ],
      ['{me}’s replica holds the lease longer.', (seen) => hasLease(seen)],
    ],
  ],
  'lease.lapse': says(
    '{me}’s replica gives up its lease: by its own clock it is over.',
    (seen) => !hasLease(seen),
  ),
  'lease.move': says(
    '{me}’s replica needs its lease from {servers} now, in the configuration that begins at slot {slot}. It waits at least {ms} ms before it asks, so that no replica still reads under the old lease.',
    (seen, { servers, slot, ms }) => {
      const { now: time, timers } = seen.after.world;
      const due = timers.find(({ node, name }) => node === seen.node && name === 'lease');
      const waits = due !== undefined && due.at >= time + ms * 1000;
      return (
        waits &&
        !hasLease(seen) &&
        slotOutOf(seen) >= slot &&
        isSame(membersAt(seen.after.world, slot), servers)
      );
    },
  ),
  'lease.tooShort': [
    [['{me}’s replica gets ', (seen) => seen.received?.kind === 'grant']],
    whose(
      'answer only after the {ms} ms lease that it asked for would have ended. ',
      (seen, who, { ms }) => hears(seen, who, 'grant') && now(seen).pace?.lease === ms,
    ),
    [
      [
        'If every round trip takes this long, the lease is too short for the network and no client is served: shorten the delay, or raise timers.lease.',
        (seen) => before(seen).tenant?.context.granted === now(seen).tenant?.context.granted,
      ],
    ],
  ],
  'lease.grant': [
    [['{me} grants the lease to ', (seen) => seen.sent('grant').every(({ granted }) => granted)]],
    whose('replica.', (seen, who) => holder(seen) === who),
  ],
  'lease.refuse': [
    [['{me} refuses ', (seen) => seen.sent('grant').every(({ granted }) => !granted)]],
    whose('replica the lease: ', (seen, who) => holder(seen) !== who),
    [
      ['it has granted it to its own.', (seen) => holder(seen) === seen.node],
      ['it has granted it to {to}.', (seen, { to }) => holder(seen) === to],
    ],
  ],
  'lease.expire': [
    [['{me} may grant the lease anew: ', (seen) => holder(seen) === null]],
    whose('is over by {me}’s clock.', (seen, who) => before(seen).landlord?.context.holder === who),
  ],
};
