import { getAt, keysFrom } from '#lib/intMap';
import { getAcceptorsAt } from '#protocols/registry/members';
import { isUnchanged, isValueShownAs, type ObservedEvent } from '../observedEvent.testkit.ts';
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

function decisionAt(seen: ObservedEvent, slot: number) {
  const { replica } = getServerAfter(seen);
  return replica && getAt(replica.context.decisions, slot);
}

const knows = (seen: ObservedEvent, slot: number, value: string) =>
  isValueShownAs(decisionAt(seen, slot), value) && seen.isChosen(slot, value);

/**
 * Whether the server's replica has the value among its queued requests, its proposals or its
 * decisions.
 */
function holds(seen: ObservedEvent, value: string): boolean {
  const { replica } = getServerAfter(seen);
  if (!replica) return false;
  const { requests, proposals, decisions } = replica.context;
  const placed = [proposals, decisions].flatMap((map) =>
    keysFrom(map, 0).map((slot) => getAt(map, slot)),
  );
  return [...requests, ...placed].some((one) => isValueShownAs(one, value));
}

/**
 * Whether the replica has `n` requests waiting. The check also passes if `slotOut` has moved,
 * because a replica with the only acceptor on its own server may advance further within one event.
 */
const hasWaiting = (seen: ObservedEvent, n: number) =>
  getServerAfter(seen).replica?.context.requests.length === n ||
  getSlotOut(seen) !== getServerBefore(seen).replica?.context.slotOut;

/**
 * For each PMMC replica rule, the phrases that its caption may use, each with a check that the
 * phrase is true of the event.
 */
export const REPLICA_CLAIMS: RoleClaims<'replica'> = {
  'replica.request': singlePhraseClaim(
    '{me}’s replica queues the request for {value}.',
    (seen, { value }) => holds(seen, value),
  ),
  'replica.ignoreRequest': [
    [
      [
        '{me}’s replica ignores the request for {value}, which is decided in slot {slot}.',
        (seen, { value, slot }) => knows(seen, slot, value),
      ],
      [
        '{me}’s replica ignores the request for {value}, which is already pending.',
        (seen, { value }) => holds(seen, value) && seen.isSilent,
      ],
    ],
  ],
  'replica.leaveRequest': singlePhraseClaim(
    '{me} ignores a request: only a replica that holds the lease serves clients.',
    (seen) => seen.isSilent && !getServerAfter(seen).tenant?.context.granted,
  ),
  'replica.proposeSlot': [
    [
      [
        '{me}’s replica proposes {value} for slot {slot} to ',
        (seen, { slot }) => slot >= (getServerBefore(seen).replica?.context.slotIn ?? 1),
      ],
    ],
    [
      [
        'every possible leader.',
        (seen, { value, slot }) => {
          const { configurations } = getServerAfter(seen).replica.context;
          const { leaders } = configurations.findLast(({ since }) => since <= slot);
          return sendsMessage(seen, leaders, 'propose', { slot, value });
        },
      ],
      [
        '{to}.',
        (seen, { value, slot, to }) => sendsMessage(seen, [to], 'propose', { slot, value }),
      ],
    ],
  ],
  'replica.windowFull': [
    [
      ['{me}’s replica keeps one request waiting', (seen) => hasWaiting(seen, 1)],
      ['{me}’s replica keeps {n} requests waiting', (seen, { n }) => hasWaiting(seen, n)],
    ],
    [
      [
        ': its window ends at slot {last} until slot {first} is applied.',
        (seen, { first, last }) =>
          last - first + 1 === getServerAfter(seen).replica?.context.window &&
          first <= getSlotOut(seen),
      ],
    ],
  ],
  'replica.learn': [
    [
      [
        '{me}’s replica knows that {value} is decided in slot {slot}.',
        (seen, { value, slot }) => knows(seen, slot, value),
      ],
      [
        '{me}’s replica knows that {value} is decided in slot {slot}: {from} sent the decision.',
        (seen, { value, from, slot }) =>
          knows(seen, slot, value) && receivesMessage(seen, from, 'decision'),
      ],
    ],
  ],
  'replica.ignoreDecision': singlePhraseClaim(
    '{me}’s replica receives a repeated decision for slot {slot}.',
    (seen, { slot }) => typeof decisionAt(seen, slot) === 'string',
  ),
  'replica.hole': singlePhraseClaim(
    '{me}’s replica must not apply slot {last} yet: it does not know what is decided in slot {slot}.',
    (seen, { slot, last }) => {
      const { replica } = getServerBefore(seen);
      return slot < last && !!replica && getAt(replica.context.decisions, slot) === undefined;
    },
  ),
  'replica.perform': singlePhraseClaim(
    '{me}’s replica applies slot {slot}, {value}: every earlier slot is applied.',
    (seen, { value, slot }) => knows(seen, slot, value) && getSlotOut(seen) > slot,
  ),
  'replica.reconfigure': [
    [
      [
        '{me}’s replica finds a new configuration in slot {slot}: from slot {first} on, {servers} ',
        (seen, { servers, slot, first }) =>
          first - slot === getServerAfter(seen).replica?.context.window &&
          isUnchanged(getAcceptorsAt(seen.after.world, first), servers),
      ],
    ],
    [
      ['vote.', (_, { servers }) => servers.length > 1],
      ['votes.', (_, { servers }) => servers.length === 1],
    ],
  ],
  'replica.putBack': [
    [['{me}’s replica proposed {own} in slot {slot}, where ', (seen, { own }) => holds(seen, own)]],
    [
      [
        'another replica’s {value} is decided: ',
        (seen, { slot }) => {
          const origins = getServerAfter(seen).replica?.context.origins;
          return !!origins && (getAt(origins, slot) ?? seen.node) !== seen.node;
        },
      ],
      ['{value} is decided: ', () => true],
    ],
    [
      [
        '{other} needs another slot.',
        (seen, { value, own, other, slot }) => knows(seen, slot, value) && own === other,
      ],
    ],
  ],
  'replica.askAgain': singlePhraseClaim(
    '{me}’s replica still has no decision for slot {slot}, so it proposes {value} there.',
    (seen, { value, slot }) =>
      slot >= (getServerBefore(seen).replica?.context.slotOut ?? 1) &&
      getAt(getServerBefore(seen).replica.context.decisions, slot) === undefined &&
      seen.sent('propose').every((one) => one.slot !== slot || isValueShownAs(one.value, value)),
  ),
  'replica.readLocally': singlePhraseClaim(
    '{me}’s replica answers a read locally: it holds the lease, and has applied every slot that had a vote when it requested the lease.',
    (seen) =>
      seen.sent('reply').length > 0 &&
      getSlotOut(seen) > (getServerAfter(seen).tenant?.context.upTo ?? Infinity),
  ),
  'replica.report': singlePhraseClaim(
    '{me}’s replica reports to all servers that slot {slot} is the next one it will apply.',
    (seen, { slot }) =>
      getSlotOut(seen) === slot && sendsMessage(seen, seen.others, 'progress', { slotOut: slot }),
  ),
  'replica.teach': [
    [
      [
        '{me}’s replica tells {to}, which has reported no progress, what is decided in ',
        (seen, { to }) => receivesMessage(seen, to, 'progress'),
      ],
      [
        '{me}’s replica tells {to}, which reports less progress than before, what is decided in ',
        ({ received, after }, { to }) =>
          received?.kind === 'progress' && received.slotOut <= (after.facts.executed[to - 1] ?? 0),
      ],
    ],
    slotRangePhrases((seen, last) => last < getSlotOut(seen)),
    [['.', (seen, { to }) => sendsMessage(seen, [to], 'decision')]],
  ],
};
