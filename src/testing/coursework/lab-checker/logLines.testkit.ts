import { importTraceFiles } from '#coursework/lab-checker/importTrace';
import { type ImportResult, parseLogFiles } from '#coursework/lab-checker/runs/parseLog';
import type { ImportedTrace } from '#coursework/lab-checker/trace';
import { iterateSteps, type RecordedRun, type StepWithBefore } from '#engine/export/recordedRun';
import { forEachEntry, type IntMap } from '#lib/intMap';
import type { ClusterMessage, ServerState } from '#protocols/api/world';
import { isPaxosMessage } from '#protocols/registry/messages';
import { getProtocolOf } from '#protocols/registry/protocols';
import { type Ballot, formatBallot } from '#protocols/shared/ballot';
import { readBallot as ballotIn } from '#protocols/shared/ruleText';
import type { Vote } from '#protocols/shared/vote';
import type { RuleFacts } from '#simulator/actor';
import { type Address, formatAddress } from '#simulator/address';
import { microsToMs } from '#simulator/time';

export const parseLogText = (text: string): ImportResult => parseLogFiles([{ name: '', text }]);

export const importTraceText = (text: string): ImportResult =>
  importTraceFiles([{ name: '', text }]);

export function expectSingleTrace(read: ImportResult): ImportedTrace {
  if (!read.ok) throw new Error(`line ${read.line}: ${read.reason}`);
  const [run, ...others] = read.runs;
  if (!run || others.length > 0) throw new Error(`${read.runs.length} runs`);
  return run.trace;
}

// Converts simulated runs to the logs that a student's implementation would write.

/** Which end of a message writes it to the log: its sender, its receiver or both. */
export type LoggedBy = 'both' | 'sender' | 'receiver';

type Line = Readonly<Record<string, unknown>>;

/**
 * Converts a simulated run without clients to the log that a student's implementation would write,
 * with one object per line.
 */
export function runToLogLines(run: RecordedRun, written: LoggedBy = 'both'): Line[] {
  const peers = run.initial.world.nodes.length;
  const lines = [...iterateSteps(run)].flatMap((step) => linesOf(step, written));
  return [{ kind: 'cluster', peers }, ...run.initial.world.nodes.flatMap(begun), ...lines];
}

/**
 * Returns the log line for a promise that a server already holds in its initial state, if any. The
 * only server of a cluster promises its own ballot before the first event.
 */
function begun({ address, state }: StepWithBefore['before']['world']['nodes'][number]): Line[] {
  const ballot = state && getProtocolOf(state).getPromises(state)[0]?.[1];
  if (!ballot) return [];
  const me = formatAddress(address);
  return [{ kind: 'p1b', time: 0, peer: me, from: me, to: me, ...b(ballot) }];
}

export const toJsonLines = (lines: readonly Line[]) =>
  lines.map((line) => JSON.stringify(line)).join('\n');

function linesOf({ event, outcome, before }: StepWithBefore, written: LoggedBy): Line[] {
  const time = microsToMs(event.at);
  const around =
    event.type === 'crash' || event.type === 'restart'
      ? [{ kind: event.type, peer: formatAddress(event.node), time }]
      : [];
  const begins = event.type === 'call' ? startLine(event.request) : null;
  const { node, ended, posted, explanations } = outcome;
  if (node === null) return around;
  const here = (line: Line): Line => ({ time, peer: formatAddress(node), ...line });
  const received = ended?.how === 'received' ? messageLines(ended.wire).map(here) : [];
  const state = before.world.nodes[node - 1]?.state ?? null;
  const inside = explanations.flatMap(({ rule, because }) =>
    insideLines(rule, because, node, state).map(here),
  );
  const sent = posted
    .filter(isOriginal)
    .flatMap(({ wire: envelope }) => messageLines(envelope).map(here));
  const isAsked = ({ kind }: Line) => kind === 'prepare' || kind === 'p1a';
  // Decisions are logged after the messages they depend on.
  const isDecisionMessage = ({ kind }: Line) => kind === 'decided' || kind === 'decision';
  const isLearned = ({ kind }: Line) => kind === 'decide';
  const own = written === 'receiver' ? [] : sent;
  return [
    ...around,
    ...(begins ? [here(begins)] : []),
    ...(written === 'sender' ? [] : received),
    ...own.filter(isAsked),
    ...inside.filter((line) => !isLearned(line)),
    ...own.filter((line) => !isAsked(line) && !isDecisionMessage(line)),
    ...inside.filter(isLearned),
    ...own.filter(isDecisionMessage),
  ];
}

function startLine(
  request: Extract<StepWithBefore['event'], { type: 'call' }>['request'],
): Line | null {
  if (request.type === 'start') return { kind: 'start', seq: request.seq, value: request.value };
  return request.type === 'propose' ? { kind: 'start', value: request.value } : null;
}

type Posted = StepWithBefore['outcome']['posted'];

/**
 * Whether a posted message was really sent, and is not a duplicate made by the network. Such
 * duplicates get no send line in the log.
 */
function isOriginal({ wire: envelope }: Posted[number], index: number, posted: Posted): boolean {
  const isSame = (other: Posted[number]) =>
    other.wire.message === envelope.message && other.wire.to === envelope.to;
  return posted.findIndex(isSame) === index;
}

const b = (ballot: Ballot | null) => (ballot ? { ballot: formatBallot(ballot) } : {});

interface Envelope {
  readonly from: Address;
  readonly to: Address;
  readonly message: ClusterMessage;
}

function messageLines({ from, to, message }: Envelope): Line[] {
  if (!isPaxosMessage(message) || 'protocol' in message) return [];
  const ends = { from: formatAddress(from), to: formatAddress(to), ...b(message.ballot) };
  const { kind } = message;
  const promised =
    'promised' in message && message.promised ? { promised: formatBallot(message.promised) } : {};
  if ('seq' in message) {
    const { seq } = message;
    const value = 'value' in message ? { value: message.value } : {};
    const vote = 'vote' in message ? { vote: message.vote && voteLine(message.vote) } : {};
    return [{ kind, ...ends, seq, ...value, ...vote, ...promised }];
  }
  switch (message.kind) {
    case 'p2a':
      return [{ kind, ...ends, slot: message.slot, value: message.value }];
    case 'p2b':
      return [{ kind, ...ends, slot: message.slot, ok: message.accepted, ...promised }];
    case 'p1b': {
      const votes = voteLines(message.accepted);
      return [{ kind, ...ends, votes, cleared: message.cleared, ...promised }];
    }
    case 'decision':
      return message.values.map((value, i) => ({ kind, ...ends, slot: message.first + i, value }));
    default:
      return [{ kind, ...ends }];
  }
}

const voteLine = ({ ballot, value }: Vote) => {
  return { ballot: formatBallot(ballot), value };
};

function voteLines(accepted: IntMap<Vote>): Line[] {
  const lines: Line[] = [];
  forEachEntry(accepted, (vote, slot) => lines.push({ slot, ...voteLine(vote) }));
  return lines;
}

function votesOf(state: ServerState | null): Line[] {
  return state && 'learner' in state ? voteLines(state.acceptor.context.accepted) : [];
}

/**
 * Returns the log lines for a rule that fired inside a server. A function call between the server's
 * own roles is logged as a message to itself, and a decision gets a line too.
 */
function insideLines(
  rule: string,
  because: RuleFacts,
  node: Address,
  before: ServerState | null,
): Line[] {
  const { from, seq, slot, value, vote } = because;
  const me = formatAddress(node);
  const ends = { from: me, to: me, ...b(ballotIn(because.ballot)) };
  const place = typeof seq === 'number' ? { seq } : { slot };
  if (rule === 'learner.learn' || rule === 'learner.decide')
    return [{ kind: 'decide', ...place, value }];
  if (from !== node) return [];
  switch (rule) {
    case 'acceptor.promise': {
      const reported = vote as Vote | null;
      return [{ kind: 'promise', ...ends, seq, vote: reported && voteLine(reported) }];
    }
    case 'acceptor.accept':
      return [
        { kind: 'accept', ...ends, seq, value },
        { kind: 'accepted', ...ends, seq },
      ];
    case 'acceptor.adopt':
      return [{ kind: 'p1b', ...ends, votes: votesOf(before) }];
    case 'acceptor.vote':
      return [
        { kind: 'p2a', ...ends, slot, value },
        { kind: 'p2b', ...ends, slot },
      ];
    default:
      return [];
  }
}
