import * as v from 'valibot';
import { MAX_CLERKS, MAX_ENABLED_BUGS, MAX_PEERS, MAX_WINDOW } from './limits';
import { validateNodeNames } from './nodeNames';
import { ParseError } from './parseError';
import { fineMs, name, object, optional, peer, ratio, timerMs } from './primitiveSchemas';
import type { ClusterSettings, NetworkSettings } from './types';

const count = (min: number, max: number) => {
  const expected = `expected a whole number, ${min} to ${max}`;
  return v.pipe(
    v.number(expected),
    v.integer(expected),
    v.minValue(min, expected),
    v.maxValue(max, expected),
  );
};

const DELAY = 'expected [least, most] milliseconds';

export const network = v.pipe(
  object({
    delay: optional(
      v.pipe(
        v.strictTuple([fineMs, fineMs], DELAY),
        v.check(([min, max]) => min <= max, 'expected [least, most] with least not above most'),
        v.description('The least and the most milliseconds a message travels.'),
      ),
    ),
    loss: optional(v.pipe(ratio, v.description('How many of the requests are lost, 0 to 1.'))),
    replyLoss: optional(
      v.pipe(
        ratio,
        v.description(
          'How many of the requests that arrive are carried out while their reply is lost, 0 to 1.',
        ),
      ),
    ),
    duplicate: optional(
      v.pipe(ratio, v.description('How many of the messages arrive twice, 0 to 1.')),
    ),
  }),
  v.title('Weather'),
  v.description('What the network does to messages. In a step, what is not named stays as it was.'),
);

export type RawNetwork = v.InferOutput<typeof network>;

export const bugIdsSchema = v.pipe(
  v.array(name, 'expected a list of rule ids'),
  v.maxLength(MAX_ENABLED_BUGS, `expected at most ${MAX_ENABLED_BUGS} rule ids`),
);

const IMPROVEMENT = 'expected "one-value", "clearing" or "lease"';

const players = v.pipe(
  v.array(peer, 'expected a list of peers, such as ["S1"]'),
  v.minLength(1, 'expected at least one peer'),
  v.maxLength(MAX_PEERS, `expected at most ${MAX_PEERS} peers`),
  v.check((names) => new Set(names).size === names.length, 'expected each name once'),
);

export const cluster = v.pipe(
  object({
    protocol: v.pipe(
      v.picklist(['basic', 'multi', 'pmmc'], 'expected "basic", "multi" or "pmmc"'),
      v.description(
        'basic: one Paxos per instance (MIT lab); multi: a stable leader (DSLabs); pmmc: Paxos Made Moderately Complex.',
      ),
    ),
    peers: v.pipe(count(1, MAX_PEERS), v.description('How many peers; they are called S1, S2, …')),
    clerks: optional(
      v.pipe(
        count(0, MAX_CLERKS),
        v.description('How many key/value clients; they are called C1, C2, …'),
      ),
    ),
    seed: optional(v.pipe(count(0, 0xffff_ffff), v.description('The only source of chance.'))),
    delivery: optional(
      v.pipe(
        v.picklist(['auto', 'manual'], 'expected "auto" or "manual"'),
        v.description(
          'auto: virtual time delivers; manual: nothing moves unless the script says so.',
        ),
      ),
    ),
    network: optional(network),
    storage: optional(
      v.pipe(
        v.picklist(['durable', 'volatile'], 'expected "durable" or "volatile"'),
        v.description('durable: acceptor state survives a crash; volatile: it does not.'),
      ),
    ),
    timers: optional(
      v.pipe(
        v.custom<object>((input) => !Array.isArray(input), 'expected an object'),
        v.record(name, timerMs, 'expected an object of milliseconds'),
        v.maxEntries(32, 'expected at most 32 timers'),
        v.description(
          'Milliseconds by name: retry (a proposer tries again), heartbeat, heartbeatCheck, clerkRetry, lease, …',
        ),
      ),
    ),
    preemption: optional(
      v.pipe(
        v.picklist(
          ['wait', 'retry', 'backoff', 'pre-vote'],
          'expected "wait", "retry", "backoff" or "pre-vote"',
        ),
        v.description(
          'multi, pmmc: what a leader or candidate does when it sees a higher ballot. wait (default): waits for its owner to lead, which pmmc finds out by pings; retry: runs phase 1 again at once; backoff: runs it again after a pause drawn by chance, which grows; pre-vote (multi): waits, and whoever misses the leader asks first whether a majority hears none either.',
        ),
      ),
    ),
    toSelf: optional(
      v.pipe(
        v.picklist(['call', 'message'], 'expected "call" or "message"'),
        v.description(
          'multi, pmmc: whether what a server says to itself is a function call (default) or travels as a message, as on the CS 505 slides.',
        ),
      ),
    ),
    edition: optional(
      v.pipe(
        v.picklist([1, 2, 3], 'expected 1, 2 or 3'),
        v.description(
          'The edition of the protocols; each includes the corrections of the earlier ones. Default: 1, the first release. Use 3 for new files.',
        ),
      ),
    ),
    announce: optional(
      v.pipe(
        v.picklist(['once', 'until-answered'], 'expected "once" or "until-answered"'),
        v.description(
          'basic: whether a decision is sent once (default), as in the lecture’s pseudo-code, or again until everyone has answered, as in the notes of the hand-out.',
        ),
      ),
    ),
    tellDone: optional(
      v.pipe(
        v.picklist(['own', 'all'], 'expected "own" or "all"'),
        v.description(
          'basic: whether a message carries its sender’s own Done (default, the lab’s rule), or what it knows of everybody’s.',
        ),
      ),
    ),
    window: optional(
      v.pipe(
        count(1, MAX_WINDOW),
        v.description(
          'pmmc: how far ahead of the first slot not applied a replica may propose, and how many slots later a new configuration takes effect. Default: 5.',
        ),
      ),
    ),
    roles: optional(
      v.pipe(
        object({
          replicas: optional(players),
          leaders: optional(players),
          acceptors: optional(players),
        }),
        v.description(
          'pmmc: who plays which role at first; a list that is absent means everybody.',
        ),
      ),
    ),
    improvements: optional(
      v.pipe(
        v.array(
          v.picklist(['one-value', 'clearing', 'lease'], IMPROVEMENT),
          'expected a list of improvements',
        ),
        v.description(
          'pmmc: what makes the protocol practical. one-value: acceptors keep one value a slot; clearing: leaders and acceptors forget what enough replicas have applied; lease: one replica at a time answers reads by itself.',
        ),
      ),
    ),
    broken: optional(
      v.pipe(
        bugIdsSchema,
        v.description('Ids of deliberately wrong rules (the bug lab); none is correct Paxos.'),
      ),
    ),
  }),
  v.title('Cluster'),
  v.description('The world before the script begins.'),
);

export type RawCluster = v.InferOutput<typeof cluster>;

/**
 * Rejects options that the protocol does not support, which would otherwise be silently ignored.
 */
export function validateClusterOptions(raw: RawCluster): void {
  for (const [key, ...protocols] of PROTOCOL_SPECIFIC_OPTIONS) {
    if (raw[key] === undefined || protocols.some((one) => one === raw.protocol)) continue;
    const named = protocols.map((one) => `"${one}"`).join(' and ');
    const which = protocols.length > 1 ? 'protocols' : 'protocol';
    throw new ParseError(`/cluster/${key}`, `"${key}" is for the ${which} ${named} only`);
  }
  if (raw.protocol === 'pmmc' && raw.preemption === 'pre-vote')
    throw new ParseError('/cluster/preemption', '"pre-vote" is for the protocol "multi" only');
  if (raw.roles)
    validateNodeNames(raw.roles, 'roles', '/cluster/roles', {
      peers: raw.peers,
      clerks: raw.clerks ?? 0,
    });
}

const PROTOCOL_SPECIFIC_OPTIONS = [
  ['preemption', 'multi', 'pmmc'],
  ['toSelf', 'multi', 'pmmc'],
  ['announce', 'basic'],
  ['tellDone', 'basic'],
  ['window', 'pmmc'],
  ['roles', 'pmmc'],
  ['improvements', 'pmmc'],
] as const;

const DEFAULT_NETWORK: NetworkSettings = { delay: [5, 15], loss: 0, replyLoss: 0, duplicate: 0 };

export function applyClusterDefaults(raw: RawCluster): ClusterSettings {
  return {
    protocol: raw.protocol,
    peers: raw.peers,
    clerks: raw.clerks ?? 0,
    seed: raw.seed ?? 1,
    delivery: raw.delivery ?? 'auto',
    network: { ...DEFAULT_NETWORK, ...raw.network },
    storage: raw.storage ?? 'durable',
    timers: raw.timers ?? {},
    broken: raw.broken ?? [],
    preemption: raw.preemption ?? 'wait',
    toSelf: raw.toSelf ?? 'call',
    edition: raw.edition ?? 1,
    announce: raw.announce ?? 'once',
    tellDone: raw.tellDone ?? 'own',
    window: raw.window ?? 5,
    roles: raw.roles ?? {},
    improvements: raw.improvements ?? [],
  };
}
