/*
 * The plain data of the row of cards, which the *Cluster* view shows while the user is the network
 * of a Multi-Paxos run.
 */

import type { Box, Point, Size } from '#lib/geometry';
import type { Address } from '#simulator/address';

/** A word or phrase in a line of text. */
export interface Part {
  readonly text: string;
  /**
   * How it is drawn. A `term` is ordinary text, a `value` has its colour, a `vote` is a server that
   * was counted, and a `flag` says what is wrong with a waiting message.
   */
  readonly kind: 'term' | 'slot' | 'strong' | 'value' | 'vote' | 'flag' | 'note';
  /** The text for a narrow line. An empty one leaves the part out. */
  readonly short?: string;
  /** Whether the part may be left out if even the short texts do not fit. */
  readonly isOptional?: boolean;
  /** Whether it tells of a failure, such as a rejection or a vote that was never cast. */
  readonly isBad?: boolean;
  /** Whether it stands at the line's right end, with the parts after it. */
  readonly isAtEnd?: boolean;
  readonly styleIndex?: number | null;
}

export type Line = readonly Part[];

export interface SlotRow {
  readonly slot: number;
  readonly state: 'empty' | 'proposed' | 'accepted' | 'decided' | 'forgotten';
  readonly line: Line;
  /** Whether it is marked as chosen. */
  readonly isChosen: boolean;
  /** What a screen reader hears. */
  readonly name: string;
}

export interface CardButton {
  /** The whole label, such as "S3 sends heartbeats". */
  readonly name: string;
  readonly line: Line;
}

/** When a message waited for its receiver, which is all that its place in the inbox depends on. */
export interface Stay {
  readonly id: number;
  /** The index of the event that sent it. */
  readonly from: number;
  /** The index of the event that delivered or lost it, or infinity if it is still waiting. */
  readonly until: number;
  /** Whether it must not take another message's place, as a spare copy of a request must not. */
  readonly isMinor: boolean;
  /** Messages of one series, such as a leader's heartbeats, share one place. */
  readonly series: string | null;
}

export interface InboxMessage {
  readonly id: number;
  /** It is false if the latest event delivered or dropped the message, or lost it as it was sent. */
  readonly isWaiting: boolean;
  readonly line: Line;
  /** Its name with its route, such as "accept 1.S3, S3 to S2, slot 2". */
  readonly name: string;
  /** Everything on its label, unabridged. */
  readonly description: string;
  readonly isRejection: boolean;
  readonly isQuiet: boolean;
}

export interface Inbox {
  /** The waiting messages and those that the latest event ended, oldest first. */
  readonly messages: readonly InboxMessage[];
  /** The stays of all messages since the inbox was last empty, oldest first. */
  readonly stays: readonly Stay[];
}

export interface NodeCard {
  readonly id: Address;
  readonly name: string;
  readonly buttons: readonly CardButton[];
  readonly inbox: Inbox;
}

export interface ServerCard extends NodeCard {
  readonly status: 'up' | 'crashed' | 'paused';
  readonly isLeader: boolean;
  /** Its part in the latest event, or null if no server handled that event. */
  readonly latest: 'acted' | 'rejected' | 'sent' | 'none' | null;
  /** Whether it belongs to the majority that elected the leader, while that is marked. */
  readonly isInMajority: boolean;
  /** The line above the card. */
  readonly banner: Line;
  readonly head: Line;
  readonly promise: Line;
  readonly rows: readonly SlotRow[];
  /** The server's store, and the number of folded slots. */
  readonly foot: Line;
}

export interface Delivery {
  readonly from: Address;
  readonly to: Address;
  readonly line: Line;
  /** Whether the message is a rejection, or its receiver rejected it or was down. */
  readonly isBad: boolean;
}

export interface CardsModel {
  readonly eventIndex: number;
  readonly servers: readonly ServerCard[];
  readonly clients: readonly NodeCard[];
  /** The message that the latest event delivered. */
  readonly delivery: Delivery | null;
  readonly key: Line;
}

export interface PlacedInbox {
  readonly box: Box;
  /** The messages that have a place. Their boxes are relative to the inbox. */
  readonly placed: readonly { readonly message: InboxMessage; readonly box: Box }[];
  /** The waiting messages that have no place, which a menu lists. */
  readonly folded: readonly InboxMessage[];
}

export interface PlacedNode<Card extends NodeCard> {
  /** The card, with each line shortened to fit. */
  readonly card: Card;
  readonly box: Box;
  readonly inbox: PlacedInbox;
}

/** The row of cards in em, which are `fontSize` px. It may be higher than the box it was made for. */
export interface CardsLayout extends Size {
  readonly fontSize: number;
  readonly servers: readonly PlacedNode<ServerCard>[];
  readonly clients: readonly PlacedNode<NodeCard>[];
  /** The height at which the servers' part ends, and the clients' begins. */
  readonly clientsTop: number;
  /** The latest delivery. It has an arrow only between two servers that stand in one row. */
  readonly delivery:
    | (Delivery & { readonly centre: Point; readonly arrow: readonly [Point, Point] | null })
    | null;
  readonly key: { readonly line: Line; readonly box: Box };
}
