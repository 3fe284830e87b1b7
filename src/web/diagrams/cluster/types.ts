import type { PropertyKind } from '#protocols/api/properties/property';
import type { MessageCategory } from '#protocols/shared/viewModels';

export type Density = 'presentation' | 'compact';

/**
 * A piece of text that is never broken across lines. If its `kind` is `dots`, the text is a count
 * of replies, such as "●○".
 */
export interface TextPart {
  readonly text: string;
  /**
   * How the text is styled. A `term`, such as "accepted", names the data that follows it, and is
   * the first part to be dropped on a very small card.
   */
  readonly kind?: 'term' | 'strong' | 'value' | 'dots';
  /** The index of the colour style for a value's badge, or null for the no-op. */
  readonly styleIndex?: number | null;
  /** Whether this part always starts a new line when its text is wrapped. */
  readonly startsLine?: boolean;
  /** Whether this part may be left out when the card is too narrow for it. */
  readonly isOptional?: boolean;
}

export type TextLine = readonly TextPart[];

export interface CardRow {
  readonly parts: TextLine;
  /** A shorter wording of the row, used if `parts` does not fit on one line. */
  readonly shortParts?: TextLine;
  /**
   * Whether the row goes in the card's footer, because it describes what the server is doing and
   * not its stored state.
   */
  readonly isFoot?: boolean;
  /** A card that is too small for all rows keeps those with the highest priority. */
  readonly priority: number;
  /**
   * Whether the row shows a promise that is higher than the ballot of the server's vote. Such a row
   * is kept if possible, because without it the server would seem ready to accept a lower ballot.
   */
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
  /**
   * The name of the frame that this row is drawn in, such as a scout's. Rows with the same name
   * share a frame, and the first of them is its title.
   */
  readonly box?: string;
}

export interface ServerModel {
  readonly id: number;
  readonly name: string;
  readonly accessibleName: string;
  readonly status: 'up' | 'crashed' | 'paused';
  /** Shown beside the name: "crashed", "leads", or the server's roles. */
  readonly tags: readonly string[];
  /** What the server's proposer is doing with which value, such as "adopts a=x". */
  readonly intent?: TextLine | undefined;
  /**
   * Whether the server is not an acceptor in the slot shown. It is then not counted on either side
   * of a partition.
   */
  readonly hasNoVote?: boolean;
  readonly isLeader: boolean;
  /**
   * Whether the server is proposing or leading. If it is drawn as a circle, it then has a ring
   * around it.
   */
  readonly isActive?: boolean;
  /** Whether one of the server's timers expired in this step. */
  readonly hasTimedOut?: boolean;
  /**
   * Whether the server's card shows the state of a single slot, and should therefore name that
   * slot.
   */
  readonly showsSlot: boolean;
  /**
   * The kind of violation that this server is involved in, or null if it is not involved in the
   * violation being reported.
   */
  readonly violation: PropertyKind | null;
  readonly rows: readonly CardRow[];
  /**
   * The rows of text to show if the server is drawn as a circle instead of a card. There may be
   * space for only one of them.
   */
  readonly discRows?: readonly CardRow[];
}

export interface ClientModel {
  readonly id: number;
  readonly name: string;
  /** The operation for which the client is waiting for a reply. */
  readonly request?: TextPart | undefined;
  /** The server that the client is waiting for, if it has sent its request to only one. */
  readonly server?: number | undefined;
  /** The index of the server next to which the client is drawn. It does not change during a run. */
  readonly home?: number;
  /** Whether the client is not drawn. Its position is still reserved. */
  readonly isHidden?: boolean;
  readonly hasTimedOut?: boolean;
}

/** Servers with the same roles, drawn as a column or, in a tall area, as a row. */
export interface ServerGroup {
  readonly title: string;
  /** The servers in the group, as indexes into `ClusterModel.servers`. */
  readonly members: readonly number[];
  /** The maximum number of text lines that a card in this group needs below its heading. */
  readonly cardLines: number;
  /** Whether the group's cards contain framed rows, such as a scout's, and so must be wider. */
  readonly hasBoxes: boolean;
}

export interface MessageModel {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly accessibleName: string;
  readonly category: MessageCategory;
  /**
   * For an "accepted" reply, the colour index of the value voted for. The reply's label does not
   * name that value.
   */
  readonly votedStyleIndex?: number | null | undefined;
  readonly state: 'in-flight' | 'held' | 'dropped' | 'delivered';
  /**
   * Whether the message is shown only as context, for example because it was lost earlier. It is
   * drawn pale, and its label gets only the space that is left.
   */
  readonly isFaint?: boolean;
  /**
   * Whether the caption refers to this message. It is then drawn most prominently, and its label is
   * placed even if the arrow has to bend.
   */
  readonly isCited?: boolean;
  /**
   * Whether the message is background traffic, such as a heartbeat. It is then drawn as a thin
   * arrow without a label.
   */
  readonly isMinor: boolean;
  readonly lines: readonly TextLine[];
  /** A one-line wording of the message's label, if its two lines can be joined. */
  readonly oneLine?: TextLine | undefined;
  /**
   * The key of the message's group, such as a broadcast. Messages with the same key share one
   * label.
   */
  readonly group?: string;
}

export interface QuorumModel {
  readonly servers: readonly number[];
  readonly label: TextLine;
  /**
   * An alternative to `label` that names the quorum's servers. It is used where `label` could be
   * mistaken for the label of another outline.
   */
  readonly namingLabel: TextLine;
  /**
   * The colour index of the value that the quorum's servers accepted in one ballot. Absent if there
   * is no such value.
   */
  readonly styleIndex?: number | null | undefined;
}

export interface ChosenModel {
  readonly label: TextLine;
  /** A remark that the diagram's title appends if it fits, such as "but nobody knows". */
  readonly remark?: string | undefined;
  /** The servers that voted for the value, next to which the label is placed. */
  readonly servers: readonly number[];
}

/** Everything that the cluster diagram draws. */
export interface ClusterModel {
  readonly servers: readonly ServerModel[];
  readonly clients: readonly ClientModel[];
  /** The messages to draw, in the order in which they get space for their labels. */
  readonly messages: readonly MessageModel[];
  /**
   * The name of the instance or slot that the servers' cards show, such as "slot 2". Null if the
   * run has only one.
   */
  readonly slotLabel: string | null;
  /**
   * The word for "chosen" in the user's vocabulary, which the legend uses to explain the ★. Absent
   * if the diagram has no legend.
   */
  readonly chosenTerm?: string;
  /** The server that the sandbox's caption is about. */
  readonly subject?: number | null | undefined;
  /**
   * The number of in-flight messages that are not drawn, because their links already have the
   * maximum number of arrows.
   */
  readonly omittedCount?: number;
  /**
   * The number of text lines to reserve below the heading of each server's card. It is constant
   * during a run, so that nothing moves.
   */
  readonly cardLines: number;
  /**
   * The groups of servers by role, which do not change during a run. If there are none, the servers
   * form a ring.
   */
  readonly groups: readonly ServerGroup[];
  /** One entry for each failed direction of a link. */
  readonly cuts: readonly { readonly from: number; readonly to: number }[];
  readonly quorums: readonly QuorumModel[];
  /**
   * The values that are chosen in the slot shown, except those that a quorum's label already names.
   */
  readonly chosen: readonly ChosenModel[];
  /**
   * The broken rule or safety violation to report in the diagram's title. Null if there is none,
   * and on a slide, which has its own banner for violations.
   */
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
  /** The id of the hovered message, whose label is then shown in full. */
  readonly hovered?: number | undefined;
}

/**
 * Supplies the positions of in-flight messages on each animation frame, so that they can move
 * without a React render.
 */
export interface MessageMotion {
  /**
   * What moves along a message's arrow: its label, or a dot. With `dot` the label stays in place,
   * which makes it easier to click.
   */
  readonly moves: 'label' | 'dot';
  /**
   * Whether nothing is moving, as when playback is paused. A message whose label is on its arrow
   * then needs no dot.
   */
  readonly isStill?: boolean;
  /**
   * Returns how far a message has travelled, from 0 at the sender to 1 at the receiver.
   * @param rest the position of the message's label on the same scale
   */
  getProgress(id: number, rest: number): number;
  subscribe(onFrame: () => void): () => void;
}

/** The extra height of a frame around some of a server card's rows, in lines of text. */
export const BOX_LINES = 0.5;

/** The last line of the label of a message that was dropped or is being held. */
export const FATE_LINES = {
  dropped: [{ text: '× dropped', kind: 'strong' }],
  held: [{ text: '(held)', kind: 'strong' }],
} as const;

export const toPlainText = (lines: readonly TextLine[]): string =>
  lines.map((line) => line.map(({ text }) => text).join(' ')).join('; ');

/**
 * Returns the words of a phrase with a comma added to the last, for when another phrase follows.
 */
export const withComma = (words: readonly string[]): readonly string[] =>
  words.map((word, i) => (i === words.length - 1 ? `${word},` : word));
