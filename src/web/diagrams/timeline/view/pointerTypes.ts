import type { RefObject } from 'react';
import type { TimelineLayout } from '../layout/layout.ts';
import type { Pointer, TimelineTarget } from '../types/targets.ts';
import type { TokensHandle } from './Tokens.tsx';

/** What a click will do, and the label that says so beforehand. */
export interface TimelineAction {
  readonly label: string;
  /** What else a mouse can do there. */
  readonly hint?: string | undefined;
  /** Given if the click switches something on and off. */
  readonly isPressed?: boolean | undefined;
  perform(): void;
}

export interface TimelinePointerProps {
  getAction?(target: TimelineTarget): TimelineAction | null;
  /** One sentence on what happened there, and why. */
  getReason?(target: TimelineTarget): string | null;
  /** A click on an arrow that has no action, or with Shift. */
  onArrowSelect?(id: number): void;
  /** Likewise on a note or marker, with Shift on a lane, or with null on the background. */
  onStepClick?(step: number | null): void;
  onStepDoubleClick?(step: number): void;
  /** The target under the pointer or the keyboard's focus. It is reported before a menu opens. */
  onPoint?(target: TimelineTarget | null): void;
  /** The arrow keys have reached the first or last arrow or moment in view. */
  onLeaveView?(direction: -1 | 1): void;
}

export interface Plot {
  readonly layout: TimelineLayout;
  readonly svg: RefObject<SVGSVGElement | null>;
  readonly tokens: RefObject<TokensHandle | null>;
  /** The size of an em in px, and the widths of the names and of the plot in em. */
  readonly fontSize: number;
  readonly nameWidth: number;
  readonly plotWidth: number;
  /** In the order in which the keyboard reaches them. */
  readonly clickable: readonly TimelineTarget[];
}

/**
 * What the next click acts on. A mouse aims at a position, because the picture may change beneath
 * it. A finger has left the screen by then, so it aims at what it has tapped, as the keyboard does.
 */
export type Aim =
  | { readonly by: 'mouse'; readonly at: Pointer }
  | { readonly by: 'tap'; readonly at: Pointer; readonly target: TimelineTarget }
  | { readonly by: 'keyboard'; readonly target: TimelineTarget }
  | null;
