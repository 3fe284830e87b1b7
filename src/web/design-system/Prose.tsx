import { Children, createElement, isValidElement, type ReactNode } from 'react';

interface ProseProps {
  /**
   * The strings and inline elements of the sentence. They are not passed as `children`, because our
   * JSX runtime (`wrapTextNodes`) would then wrap each string in an element.
   */
  readonly parts: readonly ReactNode[];
}

/**
 * Renders a sentence with inline elements, such as values and terms, so that browser translation
 * treats it as one sentence. Firefox splits a sentence at each untranslatable element unless the
 * parent has unwrapped text nodes of its own. React cannot update text nodes that a translator has
 * replaced, so the element is remounted whenever the sentence changes.
 */
export function Prose({ parts }: ProseProps): ReactNode {
  return createElement('span', { key: JSON.stringify(parts.map(getOutline)) }, ...parts);
}

/**
 * Creates a bold or italic part for the `Prose` component. As in `Prose`, its strings remain
 * unwrapped text nodes.
 */
export function emphasize(tag: 'strong' | 'em', parts: readonly ReactNode[]): ReactNode {
  return createElement(tag, null, ...parts);
}

/**
 * Returns the texts and element structure of one part of a sentence. `Prose` uses this as a React
 * key, so that it remounts when the sentence changes.
 */
function getOutline(part: ReactNode): unknown {
  if (!isValidElement<{ children?: ReactNode }>(part)) return part;
  const name = typeof part.type === 'string' ? part.type : part.type.name;
  return [name, part.key, Children.toArray(part.props.children).map(getOutline)];
}
