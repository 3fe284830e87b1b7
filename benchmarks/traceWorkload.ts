import { closeSync, openSync, writeSync } from 'node:fs';

interface Event {
  readonly peer: number;
  readonly kind: 'prepare' | 'promise' | 'accept' | 'accepted' | 'decide';
  readonly from?: number;
  readonly to?: number;
  readonly seq: number;
  readonly ballot?: number | string;
  readonly value?: string;
  readonly vote?: null;
}

const PEERS = [0, 1, 2];

/** One instance of a correct cluster. Messages between peers are logged at both ends. */
function* getInstanceEvents(seq: number, value: string): Generator<Event> {
  const proposer = seq % PEERS.length;
  const phases = [
    ['prepare', {}, 'promise', { vote: null }],
    ['accept', { value }, 'accepted', {}],
  ] as const;
  for (const [request, requestFields, reply, replyFields] of phases)
    for (const acceptor of PEERS) {
      const ends = [...new Set([proposer, acceptor])];
      const common = { seq, ballot: proposer + 1 };
      for (const peer of ends)
        yield { peer, kind: request, from: proposer, to: acceptor, ...common, ...requestFields };
      for (const peer of ends.toReversed())
        yield { peer, kind: reply, from: acceptor, to: proposer, ...common, ...replyFields };
    }
  for (const peer of PEERS) yield { peer, kind: 'decide', seq, value };
}

const BALLOT_FORMS = {
  integers: (count: number): number => count,
  /** As Go prints a time, without trailing zeros. */
  times(count: number): string {
    const nanos = String(100_000_000 + 997 * count);
    return `2026-01-12 10:15:02.${nanos.replace(/0+$/, '')} +0000 UTC m=+0.${nanos}`;
  },
};

const BALLOTS_PER_DUEL = 100;

/** The acceptors' lines of one instance, nearly each of which has a new ballot. */
function* getDuelEvents(
  seq: number,
  value: string,
  toBallot: (count: number) => number | string,
): Generator<Event> {
  const first = seq * BALLOTS_PER_DUEL;
  for (let i = 1; i < BALLOTS_PER_DUEL; i++)
    yield { peer: i % PEERS.length, kind: 'promise', seq, ballot: toBallot(first + i), vote: null };
  const ballot = toBallot(first + BALLOTS_PER_DUEL);
  for (const peer of PEERS) yield { peer, kind: 'promise', seq, ballot, vote: null };
  for (const peer of PEERS) yield { peer, kind: 'accepted', seq, ballot, value };
  for (const peer of PEERS) yield { peer, kind: 'decide', seq, value };
}

const DSLABS_NAMES = { prepare: 'P1a', promise: 'P1b', accept: 'P2a', accepted: 'P2b' };

function formatAsDslabs({ peer, kind, from = 0, to = peer, seq, value }: Event): string {
  const ballot = `ballot=Ballot(num=${seq + 1}, address=server${(seq % PEERS.length) + 1})`;
  const command = `command=AMOCommand(command=KVStore.Put(key=foo, value=${value}), sequenceNum=${seq})`;
  const fields = [
    ...(kind === 'decide' ? [] : [ballot]),
    ...(kind === 'prepare' || kind === 'promise' ? [] : [`slotNum=${seq + 1}`]),
    ...(value === undefined ? [] : [command]),
  ];
  const message = `${kind === 'decide' ? 'Decision' : DSLABS_NAMES[kind]}(${fields.join(', ')})`;
  const sender = kind === 'decide' ? peer : from;
  const direction = peer === sender ? 'MessageSend' : 'MessageReceive';
  return `[FINEST ] [2026-01-12 10:15:02] [dslabs.framework.Node] ${direction}(server${sender + 1} -> server${to + 1}, ${message})`;
}

export interface TraceWorkload {
  readonly format: 'json' | 'dslabs';
  readonly instances: number;
  readonly valueLength: number;
  /** Proposers keep preempting each other, with ballots in this form. */
  readonly duel?: keyof typeof BALLOT_FORMS;
}

/**
 * Writes a trace whose last line violates agreement, so that a check finds it only by reading
 * everything. Returns the number of lines.
 */
export function writeTrace(
  path: string,
  { format, instances, valueLength, duel }: TraceWorkload,
): number {
  const file = openSync(path, 'w');
  let lines = 0;
  function write(events: readonly Event[]): void {
    const texts = events.map((event, i) =>
      format === 'json'
        ? JSON.stringify({ time: 1_768_212_902_000_000 + 50 * (lines + i), ...event })
        : formatAsDslabs(event),
    );
    lines += events.length;
    writeSync(file, `${texts.join('\n')}\n`);
  }
  for (let seq = 0; seq < instances; seq++) {
    const value = String(seq).padStart(valueLength, 'v');
    write([
      ...(duel ? getDuelEvents(seq, value, BALLOT_FORMS[duel]) : getInstanceEvents(seq, value)),
    ]);
  }
  write([{ peer: 1, kind: 'decide', seq: 0, value: 'another' }]);
  closeSync(file);
  return lines;
}
