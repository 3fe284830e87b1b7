import type { Ballot } from '#protocols/shared/ballot';
import type { PhraseOrString } from '#protocols/shared/phrase';
import type { ImportedStep, ImportedTrace } from '../trace.ts';
import type { ImportedChoice, TraceLedger } from './ledger.ts';
import type { LogCoverage } from './logCoverage.ts';

/** A one-sentence explanation and the earlier lines it cites. */
export interface PropertyFailure {
  readonly sentence: PhraseOrString;
  readonly because: readonly number[];
  /**
   * The failure rests on something missing from the trace, such as a promise. An incomplete log
   * would look the same.
   */
  readonly assumesCompleteTrace?: true;
  /** Another property, whose usual cause fits this failure better. */
  readonly causeLike?: string;
  /** The condition under which a design that does this is safe. */
  readonly exception?: string;
}

/** The line departs from the textbook in a way that is safe. */
export interface PropertyNote {
  readonly note: string;
  /** Tells apart the notes of one property. Only the first of each topic is shown. */
  readonly topic?: string;
}

/**
 * Null if the line is irrelevant to the property; 'untold' if the events it depends on may not have
 * been logged.
 */
export type LineCheckResult = 'holds' | 'untold' | PropertyFailure | PropertyNote | null;

export interface LineCheckContext {
  readonly trace: ImportedTrace;
  readonly step: ImportedStep;
  readonly ledger: TraceLedger;
  readonly coverage: LogCoverage;
  /** See `findUnpreparedBallot`. */
  readonly unpreparedBallot: Ballot | null;
  /**
   * The ledger of all lines. Set only for merged traces, where the order between peers is
   * unreliable.
   */
  readonly fullLedger: TraceLedger | null;
  /** The ledger of all lines, for any trace. */
  getFullLedger(): TraceLedger;
  /** The value that this line made chosen. Always null before the line is recorded. */
  readonly choice: ImportedChoice | null;
}

/** A safety property that can be checked from a log. */
export interface ImportedProperty {
  readonly id: string;
  /** One-sentence statement of the property. */
  readonly says: string;
  /** Whether it is checked before or after the line is recorded in the ledger. */
  readonly when: 'before' | 'after';
  /** Whether its result depends on how ballots are ordered. */
  readonly comparesBallots?: true;
  check(context: LineCheckContext): LineCheckResult;
}

/** A failure that holds only if every message was logged. */
export function failureIfComplete(sentence: PhraseOrString, ...because: number[]): PropertyFailure {
  return { sentence, because, assumesCompleteTrace: true };
}

export function definiteFailure(sentence: PhraseOrString, ...because: number[]): PropertyFailure {
  return { sentence, because };
}

/** The first line that violates a property. */
export interface ImportedViolation extends Pick<PropertyFailure, 'causeLike' | 'exception'> {
  readonly property: string;
  /** One-sentence statement of the property. */
  readonly says: string;
  /** Line or state number of the violating step. */
  readonly line: number;
  /** 0-based index of that step. */
  readonly step: number;
  /** The instance or slot; null if the line concerns all of them or none. */
  readonly slot: number | null;
  /** One-sentence explanation of the violation. */
  readonly sentence: PhraseOrString;
  /** The earlier lines that the explanation cites. */
  readonly because: readonly number[];
}

/** A violation that something other than a bug could explain. */
export interface PossibleViolation extends ImportedViolation {
  readonly unless:
    | { readonly type: 'missing-lines' }
    /** This line may belong to the previous run. */
    | { readonly type: 'late-line'; readonly line: number }
    /** A subtest may have started another cluster. */
    | { readonly type: 'new-cluster' }
    /** It depends on whether the peers that never vote are acceptors. */
    | { readonly type: 'idle-peers' }
    /** It counts a leader's vote for its own proposal, which is not logged. */
    | { readonly type: 'own-vote' };
}

export interface ImportedPropertyVerdict {
  readonly property: string;
  readonly says: string;
  /** Number of lines checked. 0 means the trace has no evidence about this property. */
  readonly judged: number;
  /**
   * Number of lines that could not be checked, because the events they depend on may not have been
   * logged.
   */
  readonly untold: number;
  readonly violation: ImportedViolation | null;
  /** The first possible violation, if there is no certain one. */
  readonly doubt: PossibleViolation | null;
}
