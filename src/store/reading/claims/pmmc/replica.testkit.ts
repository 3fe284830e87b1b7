import { getAt, keysFrom } from '../../../../base/intMap';
import { membersAt } from '../../../../cluster/members';
import { isSame, type Seen, shows } from '../seen.testkit';
import { before, type ClaimsOf, hears, now, says, sends, slotOutOf, slots } from './roles.testkit';

function decisionAt(seen: Seen, slot: number) {
  const { replica } = now(seen);
  return replica && getAt(replica.context.decisions, slot);
}

const knows = (seen: Seen, slot: number, value: string) =>
  shows(decisionAt(seen, slot), value) && seen.isChosen(slot, value);

/** It waits, is proposed, or is decided. */
function holds(seen: Seen, value: string): boolean {
  const { replica } = now(seen);
  if (!replica) return false;
  const { requests, proposals, decisions } = replica.context;
  const placed = [proposals, decisions].flatMap((map) =>
    keysFrom(map, 0).map((slot) => getAt(map, slot)),
  );
  return [...requests, ...placed].some((one) => shows(one, value));
}

/** With a lone acceptor beside it, a replica may get further within the same event. */
const hasWaiting = (seen: Seen, n: number) =>
  now(seen).replica?.context.requests.length === n ||
  slotOutOf(seen) !== before(seen).replica?.context.slotOut;

/** What each sentence about a replica claims. */
export const REPLICA_CLAIMS: ClaimsOf<'replica'> = {
  'replica.request': says('{me}’s replica takes the request for {value}.', (seen, { value }) =>
    holds(seen, value),
  ),
  'replica.ignoreRequest': [
    [
      [
        '{me}’s replica ignores the request for {value}: it is decided in slot {slot}.',
        (seen, { value, slot }) => knows(seen, slot, value),
      ],
      [
        '{me}’s replica ignores the request for {value}: it has it in hand already.',
        (seen, { value }) => holds(seen, value) && seen.isSilent,
      ],
    ],
  ],
  'replica.leaveRequest': says(
    '{me} leaves a request to others: only a replica that holds the lease deals with clients.',
    (seen) => seen.isSilent && !now(seen).tenant?.context.granted,
  ),
  'replica.proposeSlot': [
    [
      [
        '{me}’s replica proposes {value} for slot {slot}, its next free one, to ',
        (seen, { value, servers, slot }) =>
          slot >= (before(seen).replica?.context.slotIn ?? 1) &&
          sends(seen, servers, 'propose', { slot, value }),
      ],
    ],
    [
      ['leader {servers}.', (_, { servers }) => servers.length === 1],
      ['the leaders {servers}.', (_, { servers }) => servers.length > 1],
    ],
  ],
  'replica.windowFull': [
    [
      ['{me}’s replica keeps one request waiting', (seen) => hasWaiting(seen, 1)],
      ['{me}’s replica keeps {n} requests waiting', (seen, { n }) => hasWaiting(seen, n)],
    ],
    [
      [
        ': it may propose up to slot {last}, the window, until slot {first} is applied.',
        (seen, { first, last }) =>
          last - first + 1 === now(seen).replica?.context.window && first <= slotOutOf(seen),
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
        '{me}’s replica knows that {value} is decided in slot {slot}: {from} tells it so.',
        (seen, { value, from, slot }) => knows(seen, slot, value) && hears(seen, from, 'decision'),
      ],
    ],
  ],
  'replica.ignoreDecision': says(
    '{me}’s replica hears again what is decided in slot {slot}.',
    (seen, { slot }) => typeof decisionAt(seen, slot) === 'string',
  ),
  'replica.hole': says(
    '{me}’s replica must not apply slot {last} yet: it does not know what is decided in slot {slot}.',
    (seen, { slot, last }) => {
      const { replica } = before(seen);
      return slot < last && !!replica && getAt(replica.context.decisions, slot) === undefined;
    },
  ),
  'replica.perform': says(
    '{me}’s replica applies slot {slot}, {value}: every earlier slot is applied.',
    (seen, { value, slot }) => knows(seen, slot, value) && slotOutOf(seen) > slot,
  ),
  'replica.reconfigure': [
    [
      [
        '{me}’s replica finds a new configuration in slot {slot}: from slot {first} on, {servers} ',
        (seen, { servers, slot, first }) =>
          first - slot === now(seen).replica?.context.window &&
          isSame(membersAt(seen.after.world, first), servers),
      ],
    ],
    [
      ['vote.', (_, { servers }) => servers.length > 1],
      ['votes.', (_, { servers }) => servers.length === 1],
    ],
  ],
  'replica.putBack': [
    [['{me}’s replica wanted {own} in slot {slot}, where ', (seen, { own }) => holds(seen, own)]],
    [
      [
        'another replica’s {value} is decided: ',
        (seen, { slot }) => {
          const origins = now(seen).replica?.context.origins;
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
  'replica.askAgain': says(
    '{me}’s replica has waited too long for slot {slot} and proposes {value} there: whoever knows the decision will tell.',
    (seen, { value, slot }) =>
      slot >= (before(seen).replica?.context.slotOut ?? 1) &&
      seen.sent('propose').every((one) => one.slot !== slot || shows(one.value, value)),
  ),
  'replica.readLocally': says(
    '{me}’s replica answers a read by itself: it holds the lease, and has applied all that was accepted when it asked.',
    (seen) =>
      seen.sent('reply').length > 0 &&
      slotOutOf(seen) > (now(seen).tenant?.context.upTo ?? Infinity),
  ),
  'replica.report': says(
    '{me}’s replica tells everyone that slot {slot} is the next one it will apply.',
    (seen, { slot }) =>
      slotOutOf(seen) === slot && sends(seen, seen.others, 'progress', { slotOut: slot }),
  ),
  'replica.teach': [
    [
      [
        '{me}’s replica tells {to}, which has reported no progress, what is decided in ',
        (seen, { to }) => hears(seen, to, 'progress'),
      ],
      [
        '{me}’s replica tells {to}, which reports less than it once did, what is decided in ',
        ({ received, after }, { to }) =>
          received?.kind === 'progress' && received.slotOut <= (after.facts.executed[to - 1] ?? 0),
      ],
    ],
    slots((seen, last) => last < slotOutOf(seen)),
    [['.', (seen, { to }) => sends(seen, [to], 'decision')]],
  ],
};
