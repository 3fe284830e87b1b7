import type { CSSProperties } from 'react';
import type { Box } from '../../lib/geometry';

/** Converts scene units to a CSS length. */
export const toSceneLength = (length: number): string => `calc(${length.toFixed(1)} * var(--u))`;

export const getBoxStyle = ({ x, y, width, height }: Box): CSSProperties => ({
  left: toSceneLength(x - width / 2),
  top: toSceneLength(y - height / 2),
  width: toSceneLength(width),
  height: toSceneLength(height),
});
