import type { HistoryOperation } from '#protocols/api/callHistory';
import type { ProtocolName } from '#protocols/api/settings';
import { type Ballot, formatBallot } from '#protocols/shared/ballot';
import type { Value } from '#protocols/shared/value';
import type { Address } from '#simulator/address';
import type { Micros } from '#simulator/time';

/**
 * The log of another Paxos implementation: messages sent or received, and the peers' decisions. It
 * can be viewed but not simulated further.
 */
export interface ImportedTrace {
  /** Multi-Paxos promises for all slots at once, basic Paxos per instance. */
  readonly protocol: ProtocolName;
  /** A leader collects its promises slot by slot, so the protocol counts as basic Paxos. */
  readonly hasSlotsInP1b?: boolean;
  readonly peers: number;
  /** The number of peers that the cluster line gives, which the log may exceed. */
  readonly declaredPeers?: number;
  /** The peers have names instead of numbers, so their order is only alphabetical. */
  readonly hasNamedPeers?: boolean;
  readonly voters: TraceAcceptors;
  readonly shows: TraceCompleteness;
  /** Every message between two peers is logged, though what a peer does for itself may not be. */
  readonly hasAllMessages?: boolean;
  /**
   * The trace was merged from several clocks, so the order between different peers' lines is
   * unreliable.
   */
  readonly isMerged: boolean;
  /** Peer names as used in the trace, ordered by address starting at 1. */
  readonly names: readonly string[];
  /** The file numbers peers from 0, so its peer 0 is S1. */
  readonly isFromZero?: boolean;
  /** The unit of a step's `line`: lines of a file, or states of a model checker's trace. */
  readonly unit: 'line' | 'state';
  /** The merged files, with their line number offsets. Empty for a single file. */
  readonly files: readonly ImportedFile[];
  /** In chronological order. */
  readonly steps: readonly ImportedStep[];
  /** Every peer has logged a cluster line, so one without events took no part. */
  readonly doAllPeersLog?: boolean;
  /** Lines without a cluster id that could also belong to the previous run. */
  readonly lateLines?: readonly number[];
  /** Lines of subtest headers at which another cluster may begin, because none is declared. */
  readonly subtestLines?: readonly number[];
  /** The lines come from many executions that a model checker explored, so they cannot be checked. */
  readonly isSearch?: boolean;
  readonly clients?: ClientHistory;
}

/** Calls whose times are line numbers, or why they cannot be checked. */
export type ClientHistory =
  | { readonly calls: readonly HistoryOperation[]; readonly skippedKeys: number }
  | { readonly problem: string };

export interface TraceAcceptors {
  readonly acceptors: readonly Address[];
  /**
   * True if the acceptors are known; false if they were guessed from who is asked and who replies.
   */
  readonly isDeclared: boolean;
  /** Only their number is declared, so they are the first peers. */
  readonly isByCount?: boolean;
  /** They are not declared, but a proposer is seen to ask all of them, so the guess is relied on. */
  readonly isAssumed?: boolean;
  /** They are the peers that vote or are asked to, since the others have other roles. */
  readonly haveOwnRole?: boolean;
  /** Peers that neither reply nor are asked. Whether or not they are listed, that may be wrong. */
  readonly idle?: readonly Address[];
  /** Other peers vote too, but no decision needs them, so the declaration is relied on. */
  readonly haveSpareVotes?: boolean;
}

/**
 * How much was logged: everything; everything sent or received by the peers that log at all; or
 * only some of it. A missing event is evidence only if it would have been logged.
 */
export type TraceCompleteness = 'all' | 'what is written' | 'some';

export interface ImportedFile {
  readonly name: string;
  /** Offset added to the file's line numbers. */
  readonly before: number;
}

/** Has `text` if the file writes the ballot differently from {@link formatImportedBallot}. */
export type ImportedBallot = Ballot & { readonly text?: string };

/** The protocol-independent meaning of a line. */
export type ImportedAction =
  | 'prepare'
  | 'promise'
  | 'accept'
  | 'accepted'
  | 'reject'
  | 'decided'
  | 'heartbeat'
  | 'heartbeat-reply'
  /** A peer learns the decision. */
  | 'decide'
  /** A peer deletes its state for an instance. */
  | 'forget'
  /** The application proposes a value. */
  | 'start'
  | 'crash'
  | 'restart';

export interface ImportedStep {
  /** The line or state number shown to the user. */
  readonly line: number;
  /** Time since the first step. */
  readonly at: Micros;
  readonly act: ImportedAction;
  /** The name used in the file, such as "p2a" for a Multi-Paxos accept request. */
  readonly kind: string;
  /** The peer that logged the step; {@link ANONYMOUS_PROPOSER} for an unnamed proposer. */
  readonly peer: Address;
  /**
   * The step is a send if `from` logged it, a receive if `to` did, and both for a message to self.
   */
  readonly from: Address | null;
  /** Null for a broadcast. */
  readonly to: Address | null;
  /** The line records the arrival of a peer's message to itself, which was sent earlier. */
  readonly isReceipt?: boolean;
  /** The instance or slot; null if the step is about all slots or none. */
  readonly position: number | null;
  /** For a reply, the ballot that it answers. */
  readonly ballot: ImportedBallot | null;
  readonly value: Value | null;
  /** The ballot that a rejecting acceptor has promised. */
  readonly promised: ImportedBallot | null;
  /** The highest vote that a promise reports for each slot; null if its votes were not logged. */
  readonly votes: readonly ReportedVote[] | null;
  /** The lower votes that it also lists. */
  readonly supersededVotes?: readonly ReportedVote[];
  /** The promise reports a ballot with an empty value, which was read as no vote. */
  readonly hasEmptyReport?: boolean;
  /** A value that a promise reports with no ballot, so that it is not a vote. */
  readonly valueWithoutBallot?: string | undefined;
  /**
   * Slots up to this one are garbage-collected and their votes no longer reported. Null if the
   * promise does not say.
   */
  readonly cleared: number | null;
  /** The log entries in the message that its peer had not sent or received before. */
  readonly entries?: readonly CarriedEntry[];
}

/** A part is null if it could not be read. */
export interface CarriedEntry {
  readonly position: number | null;
  readonly ballot: ImportedBallot | null;
  readonly value: Value | null;
  readonly isDecided: boolean;
}

export interface ReportedVote {
  readonly position: number;
  readonly ballot: ImportedBallot;
  /** Null if only the ballot was logged. */
  readonly value: Value | null;
  /** The entry is marked as chosen, so it need not be the acceptor's own vote. */
  readonly isDecided?: boolean;
}

export const ANONYMOUS_PROPOSER: Address = 0;
/** Placeholder server for ballots that are plain numbers. */
const NO_SERVER: Address = 0;

export function createNumericBallot(number: number): Ballot {
  return { round: number, server: NO_SERVER };
}

export function isNumericBallot({ server }: Ballot): boolean {
  return server === NO_SERVER;
}

/** "2.S3", or "7" if ballots are plain numbers. */
export function formatImportedBallot(ballot: ImportedBallot): string {
  if (ballot.text !== undefined) return ballot.text;
  return isNumericBallot(ballot) ? String(ballot.round) : formatBallot(ballot);
}

/** Checks the text, because `round` may only be the ballot's rank within the trace. */
export function isRoundZeroBallot(ballot: ImportedBallot): boolean {
  return /^\D*0+(?!\d)/.test(formatImportedBallot(ballot));
}

/** "S3", or the name used in the trace. */
export function getPeerName({ names }: Pick<ImportedTrace, 'names'>, address: Address): string {
  return names[address - 1] ?? 'a proposer';
}

export function getLineNumberInFile({ files }: Pick<ImportedTrace, 'files'>, line: number): number {
  return line - (fileOf(files, line)?.before ?? 0);
}

/** "line 17", or "line 17 of S2.log" if several files were merged. */
export function formatLineReference(
  trace: Pick<ImportedTrace, 'files' | 'unit'>,
  line: number,
): string {
  const file = fileOf(trace.files, line);
  return `${trace.unit} ${getLineNumberInFile(trace, line)}${file ? ` of ${file.name}` : ''}`;
}

export interface LineLocation {
  /** Empty for pasted text. */
  readonly file: string;
  /** The line within that file, or the state of a model checker's trace. */
  readonly line: number;
  /** The line counted through all files, as in {@link ImportedStep}. */
  readonly traceLine: number;
}

export function locateLine(files: readonly ImportedFile[], traceLine: number): LineLocation {
  const file = fileOf(files, traceLine);
  return { file: file?.name ?? '', line: traceLine - (file?.before ?? 0), traceLine };
}

const fileOf = (files: readonly ImportedFile[], line: number) =>
  files.findLast(({ before }) => before < line);

/** A sender's own lines reflect the order in which it acted. */
export function isLoggedBySender({ peer, from, isReceipt }: ImportedStep): boolean {
  return from !== null && peer === from && !isReceipt;
}

/** The first vote of a peer that is not among the declared acceptors. */
export function findUndeclaredVote({ voters, steps }: ImportedTrace): ImportedStep | undefined {
  return voters.isDeclared ? steps.find((step) => isUndeclaredVote(voters, step)) : undefined;
}

export function isUndeclaredVote(
  { acceptors }: TraceAcceptors,
  { act, from }: ImportedStep,
): boolean {
  return act === 'accepted' && from !== null && !acceptors.includes(from);
}

export function isPhase2Step({ act }: ImportedStep): boolean {
  return act === 'accept' || act === 'accepted';
}
