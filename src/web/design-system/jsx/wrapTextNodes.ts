import { type ElementType, Fragment, type ReactNode } from 'react';
import { jsx } from 'react/jsx-runtime';

interface Props {
  readonly children?: ReactNode;
}

const SVG_TEXT_ELEMENTS: readonly unknown[] = ['text', 'tspan', 'textPath'];

/**
 * Returns the props with each text child that has siblings wrapped in its own element.
 *
 * Browser translation replaces text nodes with elements. React rewrites an element's only text
 * child from scratch, but it keeps references to text nodes that have siblings, and fails when it
 * tries to update or remove a replaced one.
 */
export function wrapTextNodes(type: ElementType, props: Props): Props {
  const children = wrapChildren(type, props.children);
  return children === props.children ? props : { ...props, children };
}

function wrapChildren(type: ElementType, children: ReactNode): ReactNode {
  // A fragment's siblings are unknown here, so its text is always wrapped.
  if (type === Fragment && isText(children)) return wrapTextRuns(type, [children]);
  if (!Array.isArray(children) || !children.some(mayHoldText)) return children;
  const isTextOnly = type !== Fragment && !children.some(isElement);
  return isTextOnly ? children.filter(isText).join('') : wrapTextRuns(type, children);
}

/**
 * Wraps each run of adjacent text children in a `<span>`, or a `<tspan>` in SVG text. The other
 * children keep their indexes, because React identifies them by position.
 */
function wrapTextRuns(type: ElementType, children: readonly ReactNode[]): readonly ReactNode[] {
  const all = [...children];
  let textRun = '';
  let runStart = -1;
  function flushTextRun(): void {
    const wrapperTag = SVG_TEXT_ELEMENTS.includes(type) ? 'tspan' : 'span';
    // Whitespace is never translated, and wrapping it would add an item to flex rows.
    if (runStart >= 0)
      all[runStart] = textRun.trim()
        ? jsx(wrapperTag, { children: textRun }, `words ${runStart}`)
        : textRun;
    textRun = '';
    runStart = -1;
  }
  children.forEach((child, i) => {
    if (isText(child)) {
      if (runStart < 0) runStart = i;
      textRun += child;
      all[i] = null;
    } else if (isElement(child)) {
      flushTextRun();
      if (Array.isArray(child) && child.some(mayHoldText)) all[i] = wrapTextRuns(type, child);
    }
  });
  flushTextRun();
  return all;
}

const isText = (child: ReactNode): child is string | number =>
  typeof child === 'string' || typeof child === 'number';

/** Whether a child is an element or an array, as opposed to text or an empty value. */
const isElement = (child: ReactNode) => typeof child === 'object' && child !== null;

const mayHoldText = (child: ReactNode) => isText(child) || Array.isArray(child);
