const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
};

/**
 * Escapes text for use as the content of an XML element. A character that XML cannot represent
 * becomes U+FFFD.
 */
export function escapeXml(text: string): string {
  return [...text]
    .map((char) => ENTITIES[char] ?? (isValidXmlChar(char) ? char : '\ufffd'))
    .join('');
}

export const escapeXmlAttribute = (text: string): string =>
  escapeXml(text).replaceAll('"', '&quot;');

/**
 * Whether XML can represent this character. It cannot represent most control characters or lone
 * surrogates.
 */
function isValidXmlChar(char: string): boolean {
  const code = char.codePointAt(0) as number;
  if (code < 0x20) return code === 0x09 || code === 0x0a || code === 0x0d;
  return !(code >= 0xd800 && code <= 0xdfff) && code !== 0xfffe && code !== 0xffff;
}
