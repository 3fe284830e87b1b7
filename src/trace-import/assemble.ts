import { compareBallots } from '../paxos/ballot';
import { type Address, parseAddress } from '../sim/address';
import type { Micros } from '../sim/time';
import { createBallotNormalizer, type RawBallot } from './ballots';
import { type DeclaredCluster, UNDECLARED_CLUSTER } from './declaredCluster';
import { inferAcceptors } from './inferAcceptors';
import { usesOneBallotForAllSlots } from './lineKinds';
import { hasMissingLines } from './logCoverage';
import { isChronological, mergeStatements } from './mergeStatements';
import { assignPeerAddresses, type PeerDirectory, type RawPeer } from './peers';
import type { RawRun } from './splitRuns';
import type { LogStatement } from './statement';
import { guessTimeUnit, type TimeUnit, toMicros } from './timestamps';
import type {
  ImportedAction,
  ImportedFile,
  ImportedStep,
  ImportedTrace,
  TraceCompleteness,
} from './trace';

/** Builds a trace from the parsed lines of one file, or of several files from the same run. */
export function assembleTrace(
  parts: readonly RawRun[],
  shows: TraceCompleteness,
  files: readonly ImportedFile[],
): ImportedTrace {
  const clusters = parts.map(({ cluster }) => cluster ?? UNDECLARED_CLUSTER);
  const declared = <K extends keyof DeclaredCluster>(key: K) =>
    clusters.map((cluster) => cluster[key]).find((value) => value !== null) ?? null;
  const statements = mergeStatements(parts.map((part) => part.statements));
  const acceptors = declared('acceptors');
  const peers = assignPeerAddresses(
    new Set([...statements.flatMap(namedIn), ...(Array.isArray(acceptors) ? acceptors : [])]),
    { peers: declared('peers'), owner: ownerIn(statements) },
  );
  const resolved = shows === 'some' ? inferRejections(statements) : statements;
  const steps = stepsOf(resolved, peers, declared('unit'), shows);
  const protocol = statements.find(({ kind }) => kind.protocol)?.kind.protocol ?? 'basic';
  const isDoubtful =
    parts.some(({ isGuessed }) => isGuessed) || hasMissingLines({ steps, protocol });
  const shown = declared('isComplete') ? 'all' : isDoubtful ? 'some' : shows;
  return {
    protocol,
    peers: peers.names.length,
    names: peers.names,
    ...(peers.isFromZero && { isFromZero: true }),
    voters: inferAcceptors(steps, peers, acceptors, {
      peers: declared('peers'),
      isAll: shown !== 'some',
    }),
    shows: shown,
    isMerged: parts.length > 1 || parts.some((part) => !isChronological(part.statements)),
    unit: 'line',
    files,
    steps,
  };
}

/** Includes ballot owners, even those that log nothing. */
function namedIn({ peer, from, to, ballot, promised, votes }: LogStatement): RawPeer[] {
  const ballots = [ballot, promised, ...(votes ?? []).map((vote) => vote.ballot)];
  const owners = ballots.flatMap((raw) => /^\d{1,9}\.(S[1-9])$/.exec(raw?.text ?? '')?.[1] ?? []);
  return [peer, from, to, ...owners].filter((raw) => raw !== null);
}

function ownerIn(statements: readonly LogStatement[]): readonly [number, Address] | null {
  for (const { kind, from, ballot } of statements) {
    const server = parseAddress(ballot?.text.split('.')[1] ?? '');
    const isRequest = kind.act === 'prepare' || kind.act === 'accept';
    if (isRequest && typeof from === 'number' && server !== null) return [from, server];
  }
  return null;
}

/**
 * In many labs a reply carries the acceptor's current ballot instead of the one it answers. If it
 * is sent to anyone but that ballot's owner, it is a rejection.
 */
function inferRejections(statements: readonly LogStatement[]): readonly LogStatement[] {
  const keyOf = ({ kind, position: slot, ballot }: LogStatement) =>
    `${usesOneBallotForAllSlots(kind.protocol) ? '' : slot} ${ballot?.text}`;
  const owners = new Map<string, RawPeer>();
  for (const statement of statements) {
    const { kind, from } = statement;
    const isRequest = kind.act === 'prepare' || kind.act === 'accept';
    const key = keyOf(statement);
    if (isRequest && from !== null && !owners.has(key)) owners.set(key, from);
  }
  return statements.map((statement) => {
    const { kind, to, ballot } = statement;
    const isReply = kind.act === 'promise' || kind.act === 'accepted';
    const owner = owners.get(keyOf(statement));
    if (!isReply || to === null || owner === undefined || owner === to) return statement;
    return { ...statement, ok: false, promised: ballot };
  });
}

function stepsOf(
  statements: readonly LogStatement[],
  peers: PeerDirectory,
  declared: TimeUnit | null,
  shows: TraceCompleteness,
): ImportedStep[] {
  const ballotOf = createBallotNormalizer(statements.flatMap(getStatementBallots));
  const first = statements.find(({ time }) => time !== null)?.time ?? 0;
  const unit = declared ?? guessTimeUnit(first);
  // If any promise reports votes, assume that all do. If none does, votes may simply not be logged.
  const reportsVotes =
    shows !== 'some' && statements.some(({ votes }) => votes !== null && votes.length > 0);
  let at: Micros = 0;
  return statements.map((statement): ImportedStep => {
    const { line, kind, time, votes, position: slot, value, cleared, from, to } = statement;
    at = Math.max(at, time === null ? at : Math.round(toMicros(time - first, unit)));
    const ballot = statement.ballot && ballotOf(statement.ballot);
    const promised = statement.promised && ballotOf(statement.promised);
    const action = getAction(statement, ballot, promised);
    const reported = (votes ?? (reportsVotes ? [] : null))?.map((vote) => ({
      position: vote.position ?? slot ?? 0,
      ballot: ballotOf(vote.ballot),
      value: vote.value,
    }));
    return {
      line,
      at,
      act: action,
      kind: kind.name,
      peer: peers.addressOf(statement.peer),
      from: from === null ? null : peers.addressOf(from),
      to: to === null ? null : peers.addressOf(to),
      position: slot,
      ballot,
      value,
      promised,
      votes: action === 'promise' ? (reported ?? null) : [],
      cleared,
    };
  });
}

export function getStatementBallots({ ballot, promised, votes }: LogStatement): RawBallot[] {
  return [ballot, promised, ...(votes ?? []).map((vote) => vote.ballot)].filter(
    (raw) => raw !== null,
  );
}

/**
 * A reply is a rejection if it says so, or if its acceptor has promised a higher ballot than the
 * requested one.
 */
function getAction(
  { kind: { act: action }, ok }: LogStatement,
  ballot: ImportedStep['ballot'],
  promised: ImportedStep['promised'],
): ImportedAction {
  if (action !== 'promise' && action !== 'accepted') return action;
  const yes = ok ?? (promised === null || compareBallots(promised, ballot) <= 0);
  return yes ? action : 'reject';
}
