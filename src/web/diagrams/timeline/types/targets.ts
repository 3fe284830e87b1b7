import type { Point } from '#lib/geometry';

/**
 * A message, the moment just after a step on a lane, a closed band's title, a slot's column, a fold, or the
 * mark of what a proposer did without a message.
 */
export type TimelineTarget =
  | { readonly kind: 'arrow'; readonly id: number }
  | { readonly kind: 'lane'; readonly lane: number; readonly step: number }
  | { readonly kind: 'band'; readonly step: number }
  | { readonly kind: 'ownMark'; readonly lane: number; readonly step: number }
  | {
      readonly kind: 'column';
      readonly slot: number;
      readonly step: number;
      /** It stands for the slot's decision, and not for an attempt, a phase or a catch-up. */
      readonly isDecision?: boolean;
    }
  | { readonly kind: 'fold'; readonly direction: -1 | 1; readonly pannedBy: number };

/** A place in the plot, and how close to an arrow or a lane it has to be. All in em. */
export interface Pointer extends Point {
  readonly reach: number;
}

/** Tells targets apart. The element of a target that takes the focus has it as `data-target`. */
export const getTargetKey = (target: TimelineTarget): string => Object.values(target).join(' ');
