export interface VoteValue {
  readonly text: string;
  /** Selects the value's colour; null for a value without one, such as the no-op. */
  readonly styleIndex: number | null;
}

/** What one acceptor did in one ballot. */
export interface VoteCell {
  /**
   * A `hidden` vote is followed by a later one, a `pending` one is still to be cast, and an
   * `excluded` cell cannot hold the vote in question.
   */
  readonly state:
    | 'empty'
    | 'promised'
    | 'accepted'
    | 'hidden'
    | 'pending'
    | 'excluded'
    | 'impossible';
  readonly value: VoteValue | null;
  /** A word or two under the value. */
  readonly label: string;
  /** What the acceptor's promise reported, above the value. */
  readonly report?: string | undefined;
  /** A warning on the cell's edge. */
  readonly mark?: string | undefined;
  readonly hasPromised: boolean;
  /** Whether this vote belongs to a majority that chose its value. */
  readonly isChosen: boolean;
  /** Whether the text beside the diagram points at this cell. */
  readonly isLit: boolean;
  /** Makes a button of the cell. `isSelected` makes it a toggle. */
  readonly pick: { readonly name: string; readonly isSelected?: boolean | undefined } | null;
}

export interface VoteRow {
  readonly ballot: number;
  readonly label: string;
  readonly isActive: boolean;
  /** The ballot's accept request, under its label. */
  readonly proposal?:
    | {
        readonly value: VoteValue | null;
        readonly label: string;
        readonly mark: string | undefined;
      }
    | undefined;
  /** One for each acceptor. */
  readonly cells: readonly VoteCell[];
}

export interface VotesModel {
  readonly acceptors: readonly string[];
  /** Indexes of the acceptors whose columns are tinted, such as those of a majority. */
  readonly tinted?: readonly number[];
  readonly rows: readonly VoteRow[];
  /** Names each outlined majority. */
  readonly chosen: readonly string[];
  readonly note: string;
  /** Explains the dot in a cell that has promised. */
  readonly promisedLabel: string;
}
