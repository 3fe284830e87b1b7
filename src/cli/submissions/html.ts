import { Parser } from 'htmlparser2';

const MARKUP = /<(html|body|meta|div|p|a|pre|span|br|wbr|td|li)(\s|\/?>)|&(#x?[\da-f]+|[a-z]+);/i;
const LINE_ELEMENTS = new Set(['br', 'div', 'p', 'pre', 'li', 'tr']);
const RUN = /run(=|%|-3D)|"format"/;

/**
 * An HTML parser that treats every element as empty, so that it keeps no stack of open elements.
 * Maintaining that stack takes time that is quadratic in the nesting depth.
 */
class FlatParser extends Parser {
  protected override isVoidElement(): boolean {
    return true;
  }
}

/**
 * Converts HTML to its text, followed by its attribute values, which include the targets of links.
 * Text that is not HTML is returned unchanged.
 */
export function stripHtml(source: string): string {
  if (/^\s*\{/.test(source) || !MARKUP.test(source)) return source;
  const [texts, attributes]: [string[], string[]] = [[], []];
  new FlatParser({
    ontext: (text) => texts.push(text.replaceAll('\u00a0', ' ')),
    onopentagname: (name) => LINE_ELEMENTS.has(name) && texts.push('\n'),
    onattribute: (_, value) => attributes.push(value),
  }).end(source);
  // No link contains the separator, so nothing is joined across it.
  const stripped = [texts.join(''), ...attributes].join('\n,');
  // In plain text, a link in angle brackets looks like a tag.
  return RUN.test(stripped) ? stripped : source;
}
