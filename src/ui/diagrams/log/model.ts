/** Everything that the log grid draws. Columns are built on demand, because a log can be long. */
export interface LogGridModel {
  /** "instance" or "slot". */
  readonly slotTerm: string;
  /** The columns are headed by words, which need no `slotTerm` before them. */
  readonly hasWordHeadings?: boolean;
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
  /** How many of the first columns every server has forgotten. */
  readonly forgottenCount?: number;
  /** So many of those have been forgotten just now, and keep their own columns if there is room. */
  readonly justForgottenCount?: number;
  /** The room in em for a cell's value, and for what a row says below its name. */
  readonly valueWidth: number;
  /** The script's values are single letters, so a phone may make the cells narrow. */
  readonly hasShortValues?: boolean | undefined;
  readonly detailWidth?: number;
  /** No row ever has a detail, so the names need no room for one. */
  readonly hasBareNames?: boolean;
  /** Labels the garbage collection boundary. */
  readonly boundaryLabel: { readonly text: string; readonly brief: string } | null;
  /** The index of the row in which the boundary ends, and under which the footer has its label. */
  readonly boundaryRow?: number;
  readonly notes: readonly LogNote[];
  /** The lines reserved for the label and the notes, so that rows stay put when they change. */
  readonly footerLines: number;
  /** A narrow box keeps another line. */
  readonly hasLongNotes?: boolean;
}

export type LogShape = Pick<
  LogGridModel,
  'chosenHeading' | 'membersHeading' | 'fields' | 'valueWidth' | 'hasShortValues' | 'footerLines'
>;

export type LogDensity = 'presentation' | 'compact';

/** 'difference' marks what differs from a compared log. */
export type LogHighlight = 'hover' | 'selection' | 'difference';

/** A piece of per-server state shown with each row, such as Min or the key/value store. */
export interface LogField {
  readonly id: string;
  readonly heading: string;
  /** Below the heading. With several, each entry has a column of its own. */
  readonly subheadings?: readonly string[];
  /** Precedes the value where there is no room for a column. */
  readonly shortHeading: string;
  readonly accessibleName: string;
  readonly description: string;
  /** In em: its column, and its entries on one line. */
  readonly width: number;
  readonly inlineWidth: number;
  /** What its column takes in addition, if the cells leave room. */
  readonly extraWidth?: number | undefined;
  /** A panel that is short of room omits the lowest first. */
  readonly priority: number;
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
  /** The first and last column in which it may propose. */
  readonly window?: readonly [number, number] | undefined;
  /** One per field; null where this server has no such state. */
  readonly values: readonly (LogFieldValue | null)[];
}

export interface LogFieldValue {
  readonly accessibleName: string;
  readonly entries: readonly LogFieldEntry[];
  readonly highlight?: LogHighlight | undefined;
}

export interface LogFieldEntry {
  readonly text: string;
  readonly isEmphasized?: boolean;
  /** Where it stands among the entries that fit, if they are listed by importance. */
  readonly order?: number;
  /** A slide points at this entry alone. */
  readonly isLit?: boolean;
}

export interface LogColumn {
  readonly slot: number;
  /** In place of the slot's number. */
  readonly heading?: string;
  /** How many slots in use are out of view just before this column, and just after it. */
  readonly hiddenBefore?: number;
  readonly hiddenAfter?: number;
  readonly accessibleName: string;
  /** The acceptors that vote in this slot, such as "S3, S4, S5", or "?" if not known yet. */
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
  /** It would answer a question, so the slide does not say whether anything is chosen. */
  readonly isHidden?: boolean;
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
  /** One sentence on what the state means, for whoever points at the cell. */
  readonly reason?: string | undefined;
  readonly value: LogValue | null;
  /** Follows the value: a ballot or a request id. */
  readonly detail: string;
  /** The state in words, such as "✓ decided". */
  readonly status: string;
  /** Replaces it where one narrow line has to hold the value too. */
  readonly briefStatus?: string | undefined;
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
  readonly kind: 'hole' | 'gc' | 'window' | 'info';
  /** The slot that it is about. */
  readonly slot?: number;
  /** Precedes the text. */
  readonly value?: LogValue;
  readonly text: string;
  readonly isEmphasized?: boolean;
}

/** A cell has both a row and a slot; a header has one of them. */
export interface LogTarget {
  readonly row: number | null;
  readonly slot: number | null;
}
