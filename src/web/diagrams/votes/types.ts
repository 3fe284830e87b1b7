export interface VoteValue {
  readonly text: string;
  /** Selects the value's colour; null for a value without one, such as the no-op. */
  readonly styleIndex: number | null;
}

/** What one acceptor did in one ballot. */
export interface VoteCell {
  /**
   * What the cell shows. A `hidden` vote has been superseded by the acceptor's later vote, a
   * `pending` vote has yet to be cast, and an `excluded` cell cannot hold the vote that is being
   * discussed.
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
  /** The vote that the acceptor's promise reported, written above the value. */
  readonly report?: string | undefined;
  /** A warning that is shown as a badge on the cell's edge. */
  readonly mark?: string | undefined;
  readonly hasPromised: boolean;
  /** Whether this vote belongs to a majority that chose its value. */
  readonly isChosen: boolean;
  /** Whether the cell is highlighted, because the text beside the diagram refers to it. */
  readonly isLit: boolean;
  /**
   * If set, the cell is a button with this accessible name. If `isSelected` is also set, it is a
   * toggle button.
   */
  readonly pick: { readonly name: string; readonly isSelected?: boolean | undefined } | null;
}

export interface VoteRow {
  readonly ballot: number;
  readonly label: string;
  readonly isActive: boolean;
  /** The value that the ballot's accept request proposes, shown under the ballot's label. */
  readonly proposal?:
    | {
        readonly value: VoteValue | null;
        readonly label: string;
        readonly mark: string | undefined;
      }
    | undefined;
  /** The row's cells, one for each acceptor. */
  readonly cells: readonly VoteCell[];
}

export interface VotesModel {
  readonly acceptors: readonly string[];
  /** Indexes of the acceptors whose columns are tinted, such as those of a majority. */
  readonly tinted?: readonly number[];
  readonly rows: readonly VoteRow[];
  /**
   * One sentence for each chosen value, such as "a=x is chosen in 1.S1", which explains the
   * outlined majorities.
   */
  readonly chosen: readonly string[];
  readonly note: string;
  /** The legend's word for the dot that marks a promise in a cell. */
  readonly promisedLabel: string;
}
