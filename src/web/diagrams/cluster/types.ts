import type { PropertyKind } from '#protocols/api/properties/property';
import type { MessageCategory } from '#protocols/shared/viewModels';

export type Density = 'presentation' | 'compact';

/** A run of text that is never broken across lines. That of `dots` is a tally, such as "●○". */
export interface TextPart {
  readonly text: string;
  /** `term` names the data that follows it, and is the first thing to go on a very small card. */
  readonly kind?: 'term' | 'strong' | 'value' | 'dots';
  /** The badge style of a value; null for the no-op. */
  readonly styleIndex?: number | null;
  /** In a note, it never continues the line before. */
  readonly startsLine?: boolean;
  /** Shown only on a wide card. */
  readonly isOptional?: boolean;
}

export type TextLine = readonly TextPart[];

export interface CardRow {
  readonly parts: TextLine;
  /** What it says instead where its parts do not fit on one line. */
  readonly shortParts?: TextLine;
  /** It stands at the card's foot, since it is about the server and not its state. */
  readonly isFoot?: boolean;
  /** A card that is too small for all rows keeps those with the highest priority. */
  readonly priority: number;
  /** It is a promise above the server's vote. Without it, the server would seem ready to accept a lower ballot. */
  readonly isHigherPromise?: boolean;
  readonly tone?:
    | 'decided'
    | 'violation'
    | 'phase-1'
    | 'phase-2'
    | 'ended'
    | 'overwritten'
    | 'forgotten'
    | 'intent';
  /** Rows with the same name share a box, such as a scout's. The first of them is its title. */
  readonly box?: string;
}

export interface ServerModel {
  readonly id: number;
  readonly name: string;
  readonly accessibleName: string;
  readonly status: 'up' | 'crashed' | 'paused';
  /** Shown beside the name: "crashed", "leads", or the server's roles. */
  readonly tags: readonly string[];
  /** What its proposer does with which value, such as "adopts a=x". */
  readonly intent?: TextLine | undefined;
  /** It is no acceptor in the cards' slot, so it counts for neither side of a partition. */
  readonly hasNoVote?: boolean;
  readonly isLeader: boolean;
  /** It proposes or leads, so its disc has a ring. */
  readonly isActive?: boolean;
  /** One of its timers has run out in this step. */
  readonly hasTimedOut?: boolean;
  /** Whether the card shows the state of one slot, and so names it. */
  readonly showsSlot: boolean;
  /** Set if this server takes part in what the banner reports. */
  readonly violation: PropertyKind | null;
  readonly rows: readonly CardRow[];
  /** What it says as a disc, which may have room for only one of them. */
  readonly discRows?: readonly CardRow[];
}

export interface ClientModel {
  readonly id: number;
  readonly name: string;
  /** The operation that it waits for. */
  readonly request?: TextPart | undefined;
  /** The server that it waits for, if it has asked only one. */
  readonly server?: number | undefined;
  /** The index of the server near which it stands. Constant in a run. */
  readonly home?: number;
  /** Keeps its place, but is not drawn. */
  readonly isHidden?: boolean;
  readonly hasTimedOut?: boolean;
}

/** Servers with the same roles, drawn as a column or, in a tall area, as a row. */
export interface ServerGroup {
  readonly title: string;
  /** Indexes into the model's servers. */
  readonly members: readonly number[];
  /** The lines that its cards can fill. */
  readonly cardLines: number;
  /** Its cards are wider, to hold boxes. */
  readonly hasBoxes: boolean;
}

export interface MessageModel {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly accessibleName: string;
  readonly category: MessageCategory;
  /** The badge style of the value that a vote is for, which its label does not name. */
  readonly votedStyleIndex?: number | null | undefined;
  readonly state: 'in-flight' | 'held' | 'dropped' | 'delivered';
  /** It has ended and is only context, so it is pale and takes what room is left. */
  readonly isFaint?: boolean;
  /** The caption rests on it, so it is the strongest, and has a pill whatever that costs. */
  readonly isCited?: boolean;
  /** Background traffic, drawn as a thin arrow without a pill. */
  readonly isMinor: boolean;
  readonly lines: readonly TextLine[];
  /** The same label worded for one line, if its two lines can be joined. */
  readonly oneLine?: TextLine | undefined;
  /** Messages of one group, such as a broadcast, share one label. */
  readonly group?: string;
}

export interface QuorumModel {
  readonly servers: readonly number[];
  readonly label: TextLine;
  /** It names the members, for where the label could be taken for another ground's. */
  readonly namingLabel: TextLine;
  /** The badge style of the value that its members accepted in one ballot; absent if there is none. */
  readonly styleIndex?: number | null | undefined;
}

export interface ChosenModel {
  readonly label: TextLine;
  /** What a title adds where it has room, such as "and nobody knows". */
  readonly remark?: string | undefined;
  /** The voters beside which the label stands. */
  readonly servers: readonly number[];
}

/** Everything that the cluster diagram draws. */
export interface ClusterModel {
  readonly servers: readonly ServerModel[];
  readonly clients: readonly ClientModel[];
  /** In the order in which they get space for their labels. */
  readonly messages: readonly MessageModel[];
  /** The instance or slot that the cards show, such as "slot 2"; null if there is only one. */
  readonly slotLabel: string | null;
  /** The reader's word for "chosen", with which the key explains the star. Missing in a picture without a key. */
  readonly chosenTerm?: string;
  /** The server that the sandbox's caption is about. */
  readonly subject?: number | null | undefined;
  /** How many messages in flight are not drawn, because their links are full. */
  readonly omittedCount?: number;
  /** The lines to reserve below each card's heading. Constant in a run, so that nothing moves. */
  readonly cardLines: number;
  /** Constant in a run. Without groups, the servers stand in a ring. */
  readonly groups: readonly ServerGroup[];
  /** One entry for each failed direction of a link. */
  readonly cuts: readonly { readonly from: number; readonly to: number }[];
  readonly quorums: readonly QuorumModel[];
  /** What a majority has accepted in the cards' slot, unless a quorum's label says so. */
  readonly chosen: readonly ChosenModel[];
  /** The banner for a broken rule or a safety violation. Null on a slide, which has its own. */
  readonly violation: {
    readonly kind: PropertyKind;
    readonly detail: string;
    readonly values: readonly string[];
  } | null;
}

export type ClusterTarget =
  | { readonly kind: 'server'; readonly server: number }
  | { readonly kind: 'message'; readonly id: number };

export interface ClusterHighlight {
  readonly servers: ReadonlySet<number>;
  readonly messages: ReadonlySet<number>;
  /** The message under the pointer, which shows its whole label. */
  readonly hovered?: number | undefined;
}

/** Moves messages between renders. */
export interface MessageMotion {
  /** What travels along the arrow. A label that stays in place is easier to click. */
  readonly moves: 'label' | 'dot';
  /** Nothing moves, so a message with a pill on its arrow needs no dot. */
  readonly isStill?: boolean;
  /** From 0 at the sender to 1 at the receiver. `rest` is the position of the label. */
  getProgress(id: number, rest: number): number;
  subscribe(onFrame: () => void): () => void;
}

/** What a box around rows adds to their height, in lines. */
export const BOX_LINES = 0.5;

/** The last line of a message that is not on its way. */
export const FATE_LINES = {
  dropped: [{ text: '× dropped', kind: 'strong' }],
  held: [{ text: '(held)', kind: 'strong' }],
} as const;

export const toPlainText = (lines: readonly TextLine[]): string =>
  lines.map((line) => line.map(({ text }) => text).join(' ')).join('; ');

/** Ends a phrase that another follows. */
export const withComma = (words: readonly string[]): readonly string[] =>
  words.map((word, i) => (i === words.length - 1 ? `${word},` : word));
