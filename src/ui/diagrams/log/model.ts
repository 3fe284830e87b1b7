/** Everything that the log grid draws. Columns are built on demand, because a log can be long. */
export interface LogGridModel {
  /** "instance" or "slot". */
  readonly slotTerm: string;
  /** The heading of the row of chosen values; null to omit the row. */
  readonly chosenHeading: string | null;
  /** The heading of the row that names each slot's acceptors; omit if they never change. */
  readonly membersHeading?: string | undefined;
  readonly fields: readonly LogField[];
  readonly rows: readonly LogRow[];
  /** The number of columns in use. */
  readonly columnCount: number;
  /** Whether empty columns follow the last one in use. */
  readonly isOpenEnded: boolean;
  /** @param index zero-based, whatever the number of the first slot */
  getColumn(index: number): LogColumn;
  /** The characters to leave room for in a cell's first line. */
  readonly valueLength: number;
  /** Labels the garbage collection boundary, in the footer or, if there is none, above the line. */
  readonly boundaryLabel: string | null;
  /** The index of the row in which the boundary ends, and under which the footer has its label. */
  readonly boundaryRow?: number;
  readonly notes: readonly LogNote[];
  /** The lines reserved for the label and the notes, so that rows stay put when they change. */
  readonly footerLines: number;
}

export type LogDensity = 'presentation' | 'compact';

/** 'difference' marks what differs from a compared log. */
export type LogHighlight = 'hover' | 'selection' | 'difference';

/** A piece of per-server state shown with each row, such as Min or the key/value store. */
export interface LogField {
  readonly id: string;
  /** A band lies above the row's cells, and the others have a column. */
  readonly kind: 'number' | 'entries' | 'band';
  readonly heading: string;
  /** Precedes the value where there is no room for a column. */
  readonly shortHeading: string;
  readonly accessibleName: string;
  readonly description: string;
  /** In em. */
  readonly width: number;
  /** It keeps its room, but is not drawn yet. */
  readonly isReserved?: boolean;
}

export interface LogRow {
  readonly id: number;
  readonly name: string;
  readonly accessibleName: string;
  /** Its status or roles. */
  readonly detail: string;
  readonly isDown?: boolean;
  readonly isLeader?: boolean;
  /** It is on a minority side of a partition. */
  readonly isCutOff?: boolean;
  readonly isSelected?: boolean | undefined;
  readonly highlight?: LogHighlight | undefined;
  /** One per field; null where this server has no such state. */
  readonly values: readonly (LogFieldValue | null)[];
}

export interface LogFieldValue {
  readonly accessibleName: string;
  readonly entries: readonly { readonly text: string; readonly isEmphasized?: boolean }[];
  readonly band?: LogBandValue;
  readonly highlight?: LogHighlight | undefined;
}

export interface LogBandValue {
  readonly text: string;
  /** Replaces the text where the band is short or only a line. */
  readonly brief?: string;
  /** The first and last column that it brackets. Without them, it covers all. */
  readonly columns?: readonly [number, number];
  /** There is nothing to cover yet, but the band keeps its room. */
  readonly isUnset?: boolean;
}

export interface LogColumn {
  readonly slot: number;
  readonly accessibleName: string;
  /** The acceptors that vote in this slot, such as "S3, S4, S5". */
  readonly members?: string | undefined;
  /** A membership change takes effect in this slot. */
  readonly isChange?: boolean;
  readonly isFocused?: boolean;
  readonly isSelected?: boolean | undefined;
  readonly highlight?: LogHighlight | undefined;
  readonly chosen?: LogChosen;
  /** One per row. */
  readonly cells: readonly LogCell[];
}

export interface LogChosen {
  readonly accessibleName: string;
  /** More than one is a safety violation. */
  readonly values: readonly LogValue[];
  readonly highlight?: LogHighlight | undefined;
}

export interface LogValue {
  readonly text: string;
  /** The colour of its chip; null for a value without one. */
  readonly styleIndex: number | null;
}

export type LogCellKind =
  | 'empty'
  | 'excluded'
  | 'queued'
  | 'proposed'
  | 'promised'
  | 'accepted'
  | 'chosen'
  | 'decided'
  | 'applied'
  | 'skipped'
  | 'forgotten';

export interface LogCell {
  readonly kind: LogCellKind;
  readonly accessibleName: string;
  readonly value: LogValue | null;
  /** Follows the value: a ballot or a request id. */
  readonly detail: string;
  /** The state in words, such as "✓ decided". */
  readonly status: string;
  readonly isHole?: boolean;
  /** The first slot that this server has not garbage-collected. */
  readonly isBoundary?: boolean;
  /** Names the majority that this vote belongs to, where that is disputed. */
  readonly majority?: string | undefined;
  readonly isSelected?: boolean | undefined;
  readonly highlight?: LogHighlight | undefined;
}

/** What a cell shows. Its accessible name says more, such as what is chosen in its slot. */
export const getCellText = (cell: LogCell | undefined): string =>
  [cell?.value?.text, cell?.detail, cell?.status, cell?.isHole].join();

export interface LogNote {
  readonly kind: 'violation' | 'rule' | 'hole' | 'gc' | 'window' | 'info';
  readonly text: string;
  readonly isEmphasized?: boolean;
}

/** A cell has both a row and a slot; a header has one of them. */
export interface LogTarget {
  readonly row: number | null;
  readonly slot: number | null;
}
