import { getAcceptorsAt } from '#protocols/registry/members';
import {
  isBallotNamed,
  isBallotNameHigher,
  isUnchanged,
  isValueShownAs,
  type ObservedEvent,
} from '../observedEvent.testkit.ts';
import { senderPhrases } from '../sharedPhrases.testkit.ts';
import {
  getServerAfter,
  getServerBefore,
  getSlotOut,
  type RoleClaims,
  receivesMessage,
  sendsMessage,
  singlePhraseClaim,
  slotRangePhrases,
} from './roles.testkit.ts';

const followed = (seen: ObservedEvent) => getServerBefore(seen).acceptor?.context.ballot;
const follows = (seen: ObservedEvent, ballot: string) =>
  isBallotNamed(getServerAfter(seen).acceptor?.context.ballot, ballot);
const reported = (seen: ObservedEvent) => getServerBefore(seen).acceptor?.context.accepted.size;
const hasLease = (seen: ObservedEvent) => (getServerAfter(seen).tenant?.context.granted ?? 0) > 0;
const holder = (seen: ObservedEvent) => getServerAfter(seen).landlord?.context.holder;

function votedLast(seen: ObservedEvent, slot: number, ballot: string, value: string): boolean {
  const vote = seen.lastVoteBefore(slot);
  return isBallotNamed(vote?.ballot, ballot) && isValueShownAs(vote?.value, value);
}

/**
 * For each PMMC acceptor or lease rule, the phrases that its caption may use, each with a check
 * that the phrase is true of the event.
 */
export const ACCEPTOR_CLAIMS: RoleClaims<'acceptor' | 'lease'> = {
  'acceptor.followBallot': [
    [
      [
        '{me}’s acceptor promises {ballot} for every slot',
        (seen, { ballot }) => follows(seen, ballot),
      ],
    ],
    [
      [
        ', above its previous promise, {held}. ',
        (seen, { ballot, held }) =>
          isBallotNamed(followed(seen), held) && isBallotNameHigher(ballot, held),
      ],
      [': it knows of no earlier ballot. ', (seen) => !followed(seen)],
    ],
    [
      ['{me} reports no accepted values.', (seen) => !reported(seen)],
      ['{me} reports accepted values for 1 slot.', (seen) => reported(seen) === 1],
      ['{me} reports accepted values for {n} slots.', (seen, { n }) => reported(seen) === n],
    ],
  ],
  'acceptor.followStill': singlePhraseClaim(
    '{me}’s acceptor tells {to} again that it has promised {ballot}.',
    (seen, { ballot, to }) =>
      follows(seen, ballot) && sendsMessage(seen, [to], 'p1b', { promised: ballot }),
  ),
  'acceptor.refuseBallot': singlePhraseClaim(
    '{me}’s acceptor rejects {ballot}: it has already promised {held}, which is higher.',
    (seen, { ballot, held }) =>
      (isBallotNamed(followed(seen), held) || follows(seen, held)) &&
      isBallotNameHigher(held, ballot),
  ),
  'acceptor.acceptPvalue': [
    [
      [
        '{me}’s acceptor accepts {value} in slot {slot} at {ballot}',
        (seen, { ballot, value, slot }) => seen.votersOf(slot, ballot, value).includes(seen.node),
      ],
    ],
    [
      [': that is the ballot it promised.', (seen, { ballot }) => follows(seen, ballot)],
      [
        ' again, which changes nothing.',
        (seen, { ballot, value, slot }) => votedLast(seen, slot, ballot, value),
      ],
      [
        ', as it did at {earlier}.',
        (seen, { earlier, value, slot }) => votedLast(seen, slot, earlier, value),
      ],
      [
        ', replacing {other} at {earlier}.',
        (seen, { earlier, other, slot }) => votedLast(seen, slot, earlier, other),
      ],
    ],
  ],
  'acceptor.refusePvalue': [
    [
      [
        '{me}’s acceptor rejects the accept for slot {slot} at {ballot}: ',
        (seen) => seen.sent('p2b').every(({ accepted }) => !accepted),
      ],
    ],
    [
      [
        'it has promised {held}, which is higher.',
        (seen, { ballot, held }) =>
          (isBallotNamed(followed(seen), held) || follows(seen, held)) &&
          isBallotNameHigher(held, ballot),
      ],
      [
        'it has promised only {held}, not that ballot.',
        (seen, { ballot, held }) =>
          isBallotNamed(followed(seen), held) && isBallotNameHigher(ballot, held),
      ],
      ['it has promised no ballot.', (seen) => !followed(seen)],
    ],
  ],
  'acceptor.passOverCleared': singlePhraseClaim(
    '{me}’s acceptor ignores an accept for slot {slot}: everything up to slot {last} is cleared.',
    (seen, { slot, last }) =>
      slot <= last && getServerAfter(seen).acceptor?.context.cleared === last,
  ),
  'acceptor.refuseCleared': singlePhraseClaim(
    '{me}’s acceptor rejects an accept for slot {slot}: everything up to slot {last} is decided and cleared.',
    (seen, { slot, last }) =>
      slot <= last &&
      getServerAfter(seen).acceptor?.context.cleared === last &&
      seen.servers.some((one) => getSlotOut(seen, one) > last),
  ),
  'acceptor.clearLog': [
    [
      [
        '{me} clears the proposals and accepted values of ',
        (seen) => !!(getServerAfter(seen).acceptor ?? getServerAfter(seen).leader),
      ],
    ],
    slotRangePhrases(
      (seen, last) =>
        (getServerAfter(seen).acceptor ?? getServerAfter(seen).leader)?.context.cleared === last,
    ),
    [
      [
        ': enough replicas have applied that much to help the others catch up.',
        (seen, { slot, last }) =>
          seen.servers.some((one) => getSlotOut(seen, one) > (last ?? slot)),
      ],
    ],
  ],
  'lease.ask': [
    [
      [
        '{me}’s replica asks {servers} ',
        (seen, { servers }) => sendsMessage(seen, servers, 'lease'),
      ],
    ],
    [
      ['to renew its lease.', (seen) => hasLease(seen)],
      [
        'for the lease.',
        (seen) =>
          !getServerBefore(seen).tenant?.context.granted ||
          seen.outcome.explanations.some(({ rule }) => rule === 'lease.lapse'),
      ],
    ],
  ],
  'lease.count': [
    [
      [
        '{me}’s replica learns that its own acceptor grants it the lease.',
        (seen) => holder(seen) === seen.node,
      ],
      [
        '{me}’s replica learns that its own acceptor has granted the lease to another replica.',
        (seen) => holder(seen) !== seen.node,
      ],
      [
        '{me}’s replica learns that {from} grants it the lease.',
        (seen, { from }) => receivesMessage(seen, from, 'grant', { granted: true }),
      ],
      [
        '{me}’s replica learns that {from} has granted the lease to another replica.',
        (seen, { from }) => receivesMessage(seen, from, 'grant', { granted: false }),
      ],
    ],
  ],
  'lease.hold': singlePhraseClaim(
    '{me}’s replica has the lease from a majority, and now serves clients.',
    (seen) => hasLease(seen),
  ),
  'lease.prolong': [
    [
      [
        '{me}’s replica has renewed the lease, and answers no read locally until it has applied slot {slot}.',
        (seen, { slot }) => hasLease(seen) && getServerAfter(seen).tenant?.context.upTo === slot,
      ],
      ['{me}’s replica has renewed the lease.', (seen) => hasLease(seen)],
    ],
  ],
  'lease.lapse': singlePhraseClaim(
    '{me}’s replica gives up its lease, which has expired by {me}’s clock.',
    (seen) => !hasLease(seen),
  ),
  'lease.move': singlePhraseClaim(
    '{me}’s replica needs its lease from {servers} now, in the configuration that begins at slot {slot}. It waits at least {ms} ms before it asks, so that no replica still reads under the old lease.',
    (seen, { servers, slot, ms }) => {
      const { now: time, timers } = seen.after.world;
      const due = timers.find(({ node, name }) => node === seen.node && name === 'lease');
      const waits = due !== undefined && due.at >= time + ms * 1000;
      return (
        waits &&
        !hasLease(seen) &&
        getSlotOut(seen) >= slot &&
        isUnchanged(getAcceptorsAt(seen.after.world, slot), servers)
      );
    },
  ),
  'lease.tooShort': [
    [['{me}’s replica gets ', (seen) => seen.received?.kind === 'grant']],
    senderPhrases(
      'answer only after the {ms} ms lease that it asked for would have ended. ',
      (seen, who, { ms }) =>
        receivesMessage(seen, who, 'grant') && getServerAfter(seen).pace?.lease === ms,
    ),
    [
      [
        'If every round trip takes this long, the lease is too short for the network and no client is served: shorten the delay, or raise timers.lease.',
        (seen) =>
          getServerBefore(seen).tenant?.context.granted ===
          getServerAfter(seen).tenant?.context.granted,
      ],
    ],
  ],
  'lease.grant': [
    [['{me} grants the lease to ', (seen) => seen.sent('grant').every(({ granted }) => granted)]],
    senderPhrases('replica.', (seen, who) => holder(seen) === who),
  ],
  'lease.refuse': [
    [['{me} denies ', (seen) => seen.sent('grant').every(({ granted }) => !granted)]],
    senderPhrases('replica the lease, ', (seen, who) => holder(seen) !== who),
    [
      ['having granted it to its own replica.', (seen) => holder(seen) === seen.node],
      ['having granted it to {to}’s replica.', (seen, { to }) => holder(seen) === to],
    ],
  ],
  'lease.expire': [
    [['{me} may grant the lease again: its grant to ', (seen) => holder(seen) === null]],
    senderPhrases(
      'replica has expired by {me}’s clock.',
      (seen, who) => getServerBefore(seen).landlord?.context.holder === who,
    ),
  ],
};
