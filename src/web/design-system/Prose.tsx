import { Children, createElement, isValidElement, type ReactNode } from 'react';

interface ProseProps {
  /** Strings and inline elements. As children, the strings would be wrapped by `wrapTextNodes`. */
  readonly parts: readonly ReactNode[];
}

/**
 * A sentence with inline elements, such as values and terms, that reaches a browser's translator
 * whole. Firefox cuts a sentence at each untranslatable element unless it has bare text of its own.
 * React cannot update bare text that a translator has replaced, so a new sentence gets a new element.
 */
export function Prose({ parts }: ProseProps): ReactNode {
  return createElement('span', { key: JSON.stringify(parts.map(getOutline)) }, ...parts);
}

/** Creates a part of `Prose` in bold or italics, whose own text stays bare too. */
export function emphasize(tag: 'strong' | 'em', parts: readonly ReactNode[]): ReactNode {
  return createElement(tag, null, ...parts);
}

/** A part's texts and the nesting of its elements. */
function getOutline(part: ReactNode): unknown {
  if (!isValidElement<{ children?: ReactNode }>(part)) return part;
  const name = typeof part.type === 'string' ? part.type : part.type.name;
  return [name, part.key, Children.toArray(part.props.children).map(getOutline)];
}
