import { getFirstChosenSlot } from '#engine/safety/recordFacts';
import { getOrCreateInstance } from '#protocols/basic/peer';
import {
  decodeOperation,
  encodeOperation,
  type KvOperation,
  type KvRuleId,
} from '#protocols/shared/kv/index';
import { isValueShownAs, type ObservedEvent } from './observedEvent.testkit.ts';
import type { ClaimPhrase, PlaceholderValues, SentenceClaim } from './phrases.testkit.ts';

/**
 * The two ways in which a caption can name an applied log entry: as a client's request, or as a
 * plain value. Each comes with a check that the entry is chosen.
 */
const ENTRY: readonly ClaimPhrase[] = [
  [
    '{from}’s request {value}.',
    (seen, { n, value, from }) =>
      seen.factsAt(n).chosen.some((choice) => decodeOperation(choice.value)?.clerk === from) &&
      seen.isChosen(n, value),
  ],
  ['{value}.', (seen, { n, value }) => seen.isChosen(n, value)],
];

/** Whether the server knew of no activity in instance `n` before the event. */
function isFree({ peerBefore }: ObservedEvent, n: number): boolean {
  const { acceptor, learner, proposer } = getOrCreateInstance(peerBefore, n);
  const { promised, vote } = acceptor.context;
  return (
    n > peerBefore.max ||
    (!promised && !vote && learner.context.value === null && proposer.context.ballot === null)
  );
}

/**
 * For each rule of the key/value clients and replicas, the phrases that its caption may use, each
 * with a check that the phrase is true of the event.
 */
export const KV_CLAIMS: Readonly<Record<KvRuleId, SentenceClaim>> = {
  'clerk.call': [
    [
      [
        '{me} sends the request {value} to ',
        ({ clerk }, { value }) => isCall(clerk.operation, value),
      ],
    ],
    [
      ['{to}.', (seen, { to }) => seen.clerk.servers.length === 1 && asksOnly(seen, [to])],
      ['all servers at once.', (seen) => asksOnly(seen, seen.servers)],
      ['{servers} at once.', (seen, { servers }) => servers.length > 1 && asksOnly(seen, servers)],
      [
        'all servers in turn until one replies, {to} first.',
        (seen, { to }) => seen.clerk.servers.length === seen.size && asksOnly(seen, [to]),
      ],
      [
        '{servers} in turn until one replies, {to} first.',
        (seen, { servers, to }) =>
          servers.length > 1 &&
          servers.join() === seen.clerk.servers.join() &&
          asksOnly(seen, [to]),
      ],
    ],
  ],
  'clerk.queue': [
    [
      ['{me} is still waiting for an answer', ({ clerk }) => clerk.operation !== null],
      ['{me} pauses before its next request', ({ clerk }) => clerk.operation === null],
    ],
    [
      [
        ', so the new request is queued at position {n}.',
        ({ clerk }, { n }) => clerk.queue.size >= n,
      ],
    ],
  ],
  'clerk.retry': [
    [
      ['{me} has no reply from any server to its request {value}: ', isOutstanding],
      ['{me} has no reply from {servers} to its request {value}: ', isOutstanding],
    ],
    [
      ['it retransmits', (seen) => seen.sent('request').length > 0],
      ['it tries {to}', (seen, { to }) => asksOnly(seen, [to])],
    ],
    [[', without knowing whether the request took effect.', () => true]],
  ],
  'clerk.return': [
    [['{me} gets a reply from {from}: ', (seen, { from }) => returned(seen)?.answeredBy === from]],
    [
      [
        '{value} succeeded.',
        (seen, { value }) => {
          const call = returned(seen);
          return (
            isCall(call, value) &&
            call.op !== 'get' &&
            getFirstChosenSlot(seen.after.facts, call) >= 0
          );
        },
      ],
      [
        '{value} returns {other}.',
        (seen, { value, other }) =>
          isCall(returned(seen), value) && isValueShownAs(returned(seen)?.result, other),
      ],
      [
        '{value} finds nothing.',
        (seen, { value }) => isCall(returned(seen), value) && returned(seen)?.result === null,
      ],
    ],
  ],
  'clerk.ignoreReply': [
    [
      [
        '{me} ignores {from}’s reply: {me} already has an answer to that request.',
        ({ received, outcome, after, node }, { from }) =>
          received?.kind === 'reply' &&
          outcome.ended?.wire.from === from &&
          after.facts.calls.some(
            ({ clerk, id, returnedAt }) =>
              clerk === node && id === received.id && returnedAt !== null,
          ),
      ],
    ],
  ],

  'replica.propose': [
    [
      [
        '{me} proposes {value} in instance {n}, the next one it believes to be free.',
        (seen, { n, value }) => isFree(seen, n) && proposes(seen, n, value),
      ],
    ],
  ],
  'replica.proposeAgain': [
    [
      [
        '{me} lost instance {first} to another value: it proposes {value} in instance {n} instead.',
        (seen, { first, value, n }) =>
          seen.factsAt(first).chosen.length > 0 &&
          !seen.hasChosen(first, ownAt(seen, n) ?? '') &&
          proposes(seen, n, value),
      ],
    ],
  ],
  'replica.pending': [
    [
      [
        '{me} receives the request for {value} again. That request is still pending, so {me} starts no new instance.',
        (seen, { value }) =>
          seen.isSilent &&
          seen.peer.replica?.context.pending.some(({ operation }) => isCall(operation, value)) ===
            true,
      ],
    ],
  ],
  'replica.duplicate': [
    [
      [
        '{me} has applied {value} before: it resends the cached reply and changes nothing.',
        (seen, stated) => hasDone(seen, stated) && repeatsTheAnswer(seen),
      ],
      [
        '{me} ignores an old request for {value}: {from} has already received the reply.',
        ignoresOld,
      ],
    ],
  ],
  'replica.heard': [
    [['{me} has heard of instance {n} and has applied ', ({ peer }, { n }) => peer.max >= n]],
    [
      ['nothing yet', ({ applied }) => applied === -1],
      ['everything up to {last}', ({ applied }, { last }) => applied === last],
    ],
    [[': it starts checking for decisions.', (seen) => seen.hasTimer('poll')]],
  ],
  'replica.poll': [
    [
      [
        '{me} knows of no decision in instance {n} yet, and checks again in {ms} ms.',
        (seen, { n, ms }) =>
          getOrCreateInstance(seen.peerBefore, n).learner.context.value === null &&
          seen.after.world.timers.some(
            ({ node, name, at }) =>
              node === seen.node && name === 'poll' && at === seen.after.world.now + 1000 * ms,
          ),
      ],
    ],
  ],
  'replica.apply': [[['{me} applies instance {n}: ', (seen, { n }) => wasApplied(seen, n)]], ENTRY],
  'replica.skipRepeated': [
    [
      [
        '{me} skips instance {n}: {value} appears earlier in the log and is applied only once.',
        (seen, stated) =>
          wasApplied(seen, stated.n) &&
          seen.isChosen(stated.n, stated.value) &&
          stoodEarlier(seen, stated),
      ],
    ],
  ],
  'replica.fillHole': [
    [
      [
        '{me} has applied nothing for {ms} ms: it proposes a no-op in instance {n}, to learn what is decided there or to fill the hole.',
        (seen, { n, ms }) =>
          seen.peer.replica?.context.waitedMs === ms &&
          seen.applied === seen.appliedBefore &&
          getOrCreateInstance(seen.peer, n).proposer.value !== 'idle',
      ],
    ],
  ],

  'service.take': [
    [
      [
        '{me} believes it leads, so it handles {value} and will reply after applying that request.',
        (seen, { value }) =>
          seen.server.leader.value === 'leading' &&
          (seen.sent('reply').length > 0 ||
            seen.received?.kind !== 'request' ||
            isCall(seen.received.operation, value)),
      ],
    ],
  ],
  'service.duplicate': [
    [
      [
        '{me} has applied {value} before: it resends the cached reply and proposes nothing.',
        (seen, stated) => hasDone(seen, stated) && repeatsTheAnswer(seen),
      ],
      [
        '{me} ignores an old request for {value}: {from} has already received the reply.',
        ignoresOld,
      ],
    ],
  ],
  'service.apply': [[['{me} applies slot {n}: ', (seen, { n }) => wasApplied(seen, n)]], ENTRY],
  'service.skipRepeated': [
    [
      [
        '{me} skips slot {n}: {value} appears earlier in the log and is applied only once.',
        (seen, stated) =>
          wasApplied(seen, stated.n) &&
          seen.isChosen(stated.n, stated.value) &&
          stoodEarlier(seen, stated),
      ],
    ],
  ],
};

// Clerks

const isCall = (
  operation: KvOperation | null | undefined,
  written: string,
): operation is KvOperation =>
  operation != null && isValueShownAs(encodeOperation(operation), written);

/** Whether the client sent its request to exactly these servers in this event. */
function asksOnly(seen: ObservedEvent, servers: readonly number[]): boolean {
  const asked = seen.outcome.posted.flatMap(({ wire: envelope }) =>
    envelope.message.kind === 'request' ? [envelope.to] : [],
  );
  return [...new Set(asked)].sort().join() === [...servers].sort().join();
}

function isOutstanding(
  { clerk, after, node }: ObservedEvent,
  { value }: PlaceholderValues,
): boolean {
  return (
    isCall(clerk.operation, value) &&
    after.facts.calls.some(
      (call) => call.clerk === node && call.id === clerk.operation?.id && call.returnedAt === null,
    )
  );
}

/** Returns the client's call that completed in this event. */
const returned = ({ before, after, node }: ObservedEvent) =>
  after.facts.calls.find(
    (call, i) =>
      call.clerk === node && call.returnedAt !== null && !before.facts.calls[i]?.returnedAt,
  );

// Replicas and the service on top of Multi-Paxos

function proposes(seen: ObservedEvent, n: number, value: string): boolean {
  return seen.toAll('prepare', ({ seq }) => seq === n) && isValueShownAs(ownAt(seen, n), value);
}

const ownAt = ({ peer }: ObservedEvent, n: number) =>
  getOrCreateInstance(peer, n).proposer.context.own;

const wasApplied = ({ applied, appliedBefore }: ObservedEvent, n: number) =>
  appliedBefore < n && n <= applied;

/**
 * Returns the operation in the request that this event delivered, or null if it delivered no
 * request.
 */
const requested = ({ received }: ObservedEvent) =>
  received?.kind === 'request' ? received.operation : null;

const hasDone = (seen: ObservedEvent, { value }: PlaceholderValues): boolean => {
  const operation = requested(seen);
  if (!isCall(operation, value)) return false;
  const first = getFirstChosenSlot(seen.after.facts, operation);
  return first >= 0 && first <= seen.applied;
};

const repeatsTheAnswer = (seen: ObservedEvent): boolean =>
  seen.sent('reply').length > 0 &&
  seen.outcome.posted.every(({ wire: envelope }) => envelope.message.kind === 'reply');

function ignoresOld(seen: ObservedEvent, stated: PlaceholderValues): boolean {
  const { after, isSilent } = seen;
  const call = after.facts.calls.find(
    ({ clerk, id }) => clerk === stated.from && id === requested(seen)?.id,
  );
  return hasDone(seen, stated) && isSilent && call?.returnedAt != null;
}

function stoodEarlier(seen: ObservedEvent, { n }: PlaceholderValues): boolean {
  const operation = decodeOperation(seen.factsAt(n).chosen[0]?.value ?? '');
  return operation !== null && getFirstChosenSlot(seen.after.facts, operation) < n;
}
