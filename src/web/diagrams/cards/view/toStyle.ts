import type { CSSProperties } from 'react';
import type { Box } from '#lib/geometry';

/** Returns the style that puts an absolutely positioned element at a box given in em. */
export const toStyle = ({ x, y, width, height }: Box): CSSProperties => ({
  left: `${x}em`,
  top: `${y}em`,
  width: `${width}em`,
  height: `${height}em`,
});
