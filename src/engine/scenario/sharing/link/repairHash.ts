/**
 * Undoes damage from messaging apps, which percent-encode links once or twice and may append
 * punctuation. Our links never end in such characters.
 */
export function repairHash(hash: string): string {
  let text = hash.replace(/^#/, '');
  for (let i = 0; i < 3 && !text.includes('=') && /%(25)*3D/i.test(text); i++) text = decoded(text);
  return text.replaceAll('&amp;', '&').replace(/(%[\da-f]{2}|[^\w%-])+$/i, '');
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
