import type { ElementType, Key } from 'react';
import { type JSXSource, jsxDEV as reactJsxDEV } from 'react/jsx-dev-runtime';
import { wrapTextNodes } from './wrapTextNodes.ts';

/** The counterpart of `jsx-runtime.ts` for tests and the development server. */

export { Fragment, type JSX } from 'react/jsx-dev-runtime';

export function jsxDEV(
  type: ElementType,
  props: object,
  key: Key | undefined,
  isStatic: boolean,
  source?: JSXSource,
  self?: unknown,
) {
  const own = wrapTextNodes(type, props);
  // Text-only children were joined into one string, so they are no longer a static array.
  return reactJsxDEV(type, own, key, isStatic && Array.isArray(own.children), source, self);
}
