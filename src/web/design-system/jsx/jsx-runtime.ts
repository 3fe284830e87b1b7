import type { ElementType, Key } from 'react';
import { jsx as reactJsx } from 'react/jsx-runtime';
import { wrapTextNodes } from './wrapTextNodes.ts';

/** The app's `jsxImportSource`: React's runtime, plus `wrapTextNodes`. */

export { Fragment, type JSX } from 'react/jsx-runtime';

export const jsx = (type: ElementType, props: object, key?: Key) =>
  reactJsx(type, wrapTextNodes(type, props), key);

/** `jsxs` is for static child arrays, which only the development runtime treats differently. */
export { jsx as jsxs };
