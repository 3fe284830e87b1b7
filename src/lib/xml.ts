const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
};

/** Text as the content of an XML element. A character that XML cannot hold becomes U+FFFD. */
export function escapeXml(text: string): string {
  return [...text]
    .map((char) => ENTITIES[char] ?? (isValidXmlChar(char) ? char : '\ufffd'))
    .join('');
}

export const escapeXmlAttribute = (text: string): string =>
  escapeXml(text).replaceAll('"', '&quot;');

/** XML cannot represent most control characters or lone surrogates. */
function isValidXmlChar(char: string): boolean {
  const code = char.codePointAt(0) as number;
  if (code < 0x20) return code === 0x09 || code === 0x0a || code === 0x0d;
  return !(code >= 0xd800 && code <= 0xdfff) && code !== 0xfffe && code !== 0xffff;
}
