import * as v from 'valibot';
import { MAX_PEERS } from './limits.ts';
import { MESSAGE_KINDS } from './messageKinds.ts';
import * as a from './primitiveSchemas.ts';

const { object, optional, peer, instanceNumber, slot, value } = a;

export const kind = v.pipe(
  v.picklist(MESSAGE_KINDS, `expected a kind of message: ${MESSAGE_KINDS.join(', ')}`),
  v.description('The name of a message.'),
);

const concerned = v.pipe(
  instanceNumber,
  v.description(
    'The instance that the message is about; with multi the slot. A decision may cover several slots, and matches each of them.',
  ),
);

const messageFields = {
  kind: optional(kind),
  from: optional(a.process),
  to: optional(a.process),
  seq: optional(concerned),
  ballot: optional(a.ballot),
};

/** The schema of a pattern that selects all messages with the given fields. */
export const messagePattern = object(messageFields);

export const match = v.pipe(
  object({ ...messageFields, nth: optional(a.ordinal) }),
  v.title('Match'),
  v.description('One message in flight; nth (default 1) picks among several, oldest first.'),
);

export type RawMatch = v.InferOutput<typeof match>;

const oneOrMore = <S extends v.GenericSchema>(schema: S, expected: string) =>
  v.union(
    [
      schema,
      v.pipe(v.array(schema, expected), v.minLength(1, expected), v.maxLength(1000, expected)),
    ],
    expected,
  );

const SOME_CLERKS = 'expected true, or a list of at least two clerks';

const severalPeers = v.pipe(
  v.array(peer, 'expected a list of peers'),
  v.minLength(1, 'expected at least one peer'),
  v.maxLength(MAX_PEERS, `expected at most ${MAX_PEERS} peers`),
  v.check((names) => new Set(names).size === names.length, 'expected each name once'),
);

const decided = v.pipe(
  object({
    seq: instanceNumber,
    peers: v.pipe(a.numberTest, v.description('How many peers know the decision.')),
    value: optional(
      v.pipe(
        oneOrMore(value, 'expected a value or a list of allowed values'),
        v.description('What they decided: one value, or a list of allowed ones.'),
      ),
    ),
  }),
  v.description(
    'That many peers know instance seq to be decided. Two different decided values make it false.',
  ),
);

const status = v.pipe(
  object({
    peer,
    seq: instanceNumber,
    is: v.picklist(
      ['decided', 'pending', 'forgotten'],
      'expected "decided", "pending" or "forgotten"',
    ),
    value: optional(value),
  }),
  v.description("What the library's Status(seq) says at that peer."),
);

const slotIs = v.pipe(
  object({
    peer,
    slot,
    is: v.picklist(
      ['empty', 'accepted', 'chosen', 'cleared'],
      'expected "empty", "accepted", "chosen" or "cleared"',
    ),
    value: optional(v.pipe(v.nullable(value), v.description('null is a no-op.'))),
  }),
  v.description('What that peer knows of a slot.'),
);

const sent = v.pipe(
  object({
    kind: optional(
      v.pipe(
        oneOrMore(
          kind,
          `expected a kind of message or a list of kinds: ${MESSAGE_KINDS.join(', ')}`,
        ),
        v.description('One kind, or a list of kinds that are counted together.'),
      ),
    ),
    from: optional(a.process),
    to: optional(
      v.pipe(
        oneOrMore(a.process, 'expected a peer or a clerk, or a list of them'),
        v.description('One receiver, or a list of receivers that are counted together.'),
      ),
    ),
    seq: optional(concerned),
    ...a.bounds,
  }),
  v.check((test) => a.hasNumberBound(test), a.MISSING_BOUND_MESSAGE),
  v.description(
    'Messages sent since the script began, lost or not; a peer’s calls to itself do not count. Neither do PMMC’s first prepares, which the servers send as they start, before the script.',
  ),
);

const ofPeer = (description: string) =>
  v.pipe(
    object({ peer, ...a.bounds }),
    v.check((test) => a.hasNumberBound(test), a.MISSING_BOUND_MESSAGE),
    v.description(description),
  );

const bytes = v.pipe(
  object({ peer: optional(peer), peers: optional(severalPeers), ...a.bounds }),
  v.check((test) => a.hasNumberBound(test), a.MISSING_BOUND_MESSAGE),
  v.check(
    ({ peer: one, peers: several }) => (one === undefined) !== (several === undefined),
    'expected either "peer" or "peers"',
  ),
  v.description(
    'UTF-8 bytes of the values in those records, the database and the reply table; with peers, of all of them together.',
  ),
);

const waited = v.pipe(
  object({ clerk: optional(a.clerk), ...a.bounds }),
  v.check((test) => a.hasNumberBound(test), a.MISSING_BOUND_MESSAGE),
  v.description(
    'The longest time in ms that this clerk (default: any) waited for one reply so far; a call still outstanding counts.',
  ),
);

const sameResults = v.pipe(
  v.union(
    [
      v.literal(true),
      v.pipe(
        v.array(a.clerk, SOME_CLERKS),
        v.minLength(2, SOME_CLERKS),
        v.maxLength(30, SOME_CLERKS),
      ),
    ],
    SOME_CLERKS,
  ),
  v.description('The last get of each of these clerks (true: of all) returned the same.'),
);

const appended = v.pipe(
  object({ key: a.key }),
  v.description(
    'DSLabs’ check of appends to that key: each result ends with what was appended; sorted by length each begins with the one before, and no two are equal.',
  ),
);

/**
 * The kinds of condition that cannot be evaluated on a single state, because they need a counter, a
 * clock or the earlier steps.
 */
export const PATH_DEPENDENT_KEYS = ['sent', 'waited', 'safe', 'violated'] as const;

interface Combinators {
  all?: RawCondition[];
  any?: RawCondition[];
  not?: RawCondition;
}

const leaf = {
  decided: optional(decided),
  status: optional(status),
  min: optional(ofPeer("The library's Min() at that peer.")),
  max: optional(ofPeer("The library's Max() at that peer; -1 before it heard of any instance.")),
  slot: optional(slotIs),
  chosen: optional(
    v.pipe(
      object({
        slot: optional(slot),
        value: optional(v.pipe(v.nullable(value), v.description('null is a no-op.'))),
        ballot: optional(a.ballot),
        times: optional(
          v.pipe(a.ordinal, v.description('Without slot: in at least so many slots; default: 1.')),
        ),
      }),
      v.check(
        (test) => test.slot === undefined || test.times === undefined,
        'expected either "slot" or "times"',
      ),
      v.description(
        'A majority has accepted that value in that ballot in that slot or instance (each by default: any), whether or not a server knows.',
      ),
    ),
  ),
  began: optional(
    v.pipe(
      object({ seq: optional(instanceNumber), ballot: a.ballot }),
      v.description(
        'The server of that ballot has begun it or a higher one: as a candidate, or with basic in instance seq (default: any).',
      ),
    ),
  ),
  issued: optional(
    v.pipe(
      object({
        peer,
        seq: instanceNumber,
        value: v.pipe(v.nullable(value), v.description('null is a no-op.')),
      }),
      v.description('That peer has begun phase 2 for that value there, at any time so far.'),
    ),
  ),
  learned: optional(
    v.pipe(
      object({
        peer,
        seq: instanceNumber,
        value: optional(v.pipe(v.nullable(value), v.description('null is a no-op.'))),
      }),
      v.description(
        'That peer has decided that value (default: any) there, even if it has crashed or forgotten it since.',
      ),
    ),
  ),
  hole: optional(
    v.pipe(
      object({ peer, slot }),
      v.description('Nothing known there while a later slot is decided.'),
    ),
  ),
  leader: optional(
    v.pipe(v.nullable(peer), v.description('Exactly that peer (null: none) believes it leads.')),
  ),
  promised: optional(
    v.pipe(
      object({
        peer,
        seq: optional(instanceNumber),
        ballot: v.pipe(v.nullable(a.ballot), v.description('null: it has promised none.')),
      }),
      v.description(
        'The ballot that the acceptor of that peer has promised: in all slots, or with basic in instance seq.',
      ),
    ),
  ),
  asked: optional(
    v.pipe(
      object({
        peer,
        seq: instanceNumber,
        value: v.pipe(v.nullable(value), v.description('null: a no-op.')),
      }),
      v.description('What the proposer or leader of that peer proposes there.'),
    ),
  ),
  executed: optional(ofPeer('The highest slot or instance applied, in order.')),
  kv: optional(
    v.pipe(
      object({
        peer,
        key: a.key,
        value: v.pipe(v.nullable(value), v.description('null: the key is absent.')),
      }),
      v.description("An entry of the replica's own map."),
    ),
  ),
  result: optional(
    v.pipe(
      object({
        clerk: a.clerk,
        nth: optional(a.ordinal),
        value: v.pipe(
          v.nullable(value),
          v.description('null: the key was absent, or the reply had no value.'),
        ),
      }),
      v.description(
        "The clerk's nth call (default: its last) has returned that; with multi an append returns the key's new value.",
      ),
    ),
  ),
  waiting: optional(
    v.pipe(
      object({ clerk: a.clerk, value: v.boolean('expected true or false') }),
      v.description('Whether the clerk has an outstanding call.'),
    ),
  ),
  sent: optional(sent),
  configuration: optional(
    v.pipe(
      object({ peer, slot, acceptors: severalPeers }),
      v.description(
        'The acceptors that decide that slot, as the replica of that peer knows (pmmc).',
      ),
    ),
  ),
  records: optional(ofPeer('Instance or slot records the peer still holds in memory.')),
  bytes: optional(bytes),
  waited: optional(waited),
  sameResults: optional(sameResults),
  appended: optional(appended),
  safe: optional(
    v.pipe(
      v.boolean('expected true or false'),
      v.description('No safety property was violated so far.'),
    ),
  ),
  violated: optional(v.pipe(a.name, v.description('That property was violated.'))),
  linearizable: optional(
    v.pipe(
      v.boolean('expected true or false'),
      v.description("Whether the clients' history so far is linearizable."),
    ),
  ),
};

type Leaf = v.InferOutput<ReturnType<typeof object<typeof leaf>>>;

/** A condition as it is written in a file. */
export type RawCondition = Leaf & Combinators;

const inner: v.GenericSchema<RawCondition> = v.lazy(() => condition);
const several = v.pipe(
  v.array(inner, 'expected a list of conditions'),
  v.minLength(1, 'expected at least one condition'),
);

export const condition: v.GenericSchema<RawCondition> = v.pipe(
  object({
    ...leaf,
    all: optional(v.pipe(several, v.description('Every one of these.'))),
    any: optional(v.pipe(several, v.description('At least one of these.'))),
    not: optional(inner),
  }),
  v.minEntries(1, 'expected at least one condition'),
  v.title('Condition'),
  v.description('Every key in it must hold.'),
);
