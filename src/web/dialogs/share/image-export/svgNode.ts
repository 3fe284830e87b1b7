import { escapeXml, escapeXmlAttribute } from '#lib/xml';
import { formatSvgNumber } from '../../../design-system/roundedBox.ts';

/**
 * An SVG element of an exported image. This module serializes it, rather than the browser, so that
 * nothing unintended gets into the file.
 */
export interface SvgNode {
  readonly tag: string;
  readonly attributes: SvgAttributes;
  readonly children: readonly (SvgNode | string)[];
}

export type SvgAttributes = Readonly<Record<string, string | number>>;

export function createSvgNode(
  tag: string,
  attributes: SvgAttributes,
  inside: readonly (SvgNode | string | null)[] = [],
): SvgNode {
  return { tag, attributes, children: inside.filter((one) => one !== null) };
}

/** Serializes an SVG node and its children to XML, escaping all text and attribute values. */
export function serializeSvg({ tag, attributes, children }: SvgNode): string {
  const listed = Object.entries(attributes).map(
    ([name, value]) =>
      ` ${name}="${escapeXmlAttribute(typeof value === 'number' ? formatSvgNumber(value) : value)}"`,
  );
  const opening = `<${tag}${listed.join('')}`;
  if (children.length === 0) return `${opening}/>`;
  const content = children.map((one) =>
    typeof one === 'string' ? escapeXml(one) : serializeSvg(one),
  );
  return `${opening}>${content.join('')}</${tag}>`;
}
