import type { ElementType, Key } from 'react';
import { jsx as reactJsx } from 'react/jsx-runtime';
import { wrapTextNodes } from './wrapTextNodes.ts';

/** The app's `jsxImportSource`: React's runtime, plus `wrapTextNodes`. */

export { Fragment, type JSX } from 'react/jsx-runtime';

export const jsx = (type: ElementType, props: object, key?: Key) =>
  reactJsx(type, wrapTextNodes(type, props), key);

/**
 * React's `jsxs` is for static child arrays. It can be the same function as `jsx` here, because
 * only the development runtime treats those differently.
 */
export { jsx as jsxs };
