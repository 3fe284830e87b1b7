import type { CornerRadii } from './roundedBox';

const SHAPES: readonly CornerRadii[] = [
  [1, 1, 1, 1],
  [0.2, 0.2, 0.2, 0.2],
  [0.2, 1, 1, 0.2],
  [0.6, 0.1, 0.6, 0.1],
  [0.9, 0.9, 0.1, 0.1],
  [1, 0.2, 0.2, 1],
];

const NO_OP: CornerRadii = [0.45, 0.45, 0.45, 0.45];

/** The corner radii of a value's badge, in em. */
export const getBadgeCorners = ({
  styleIndex,
}: {
  readonly styleIndex: number | null;
}): CornerRadii => (styleIndex === null ? NO_OP : SHAPES[styleIndex]) ?? NO_OP;
