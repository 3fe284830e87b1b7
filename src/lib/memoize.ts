/** Caches the results of a pure function, evicting the oldest beyond `maxEntries`. */
export function memoize<T>(fn: (text: string) => T, maxEntries: number): (text: string) => T {
  const cache = new Map<string, { readonly answer: T }>();
  return (text) => {
    const found = cache.get(text);
    if (found) return found.answer;
    const answer = fn(text);
    cache.set(text, { answer });
    if (cache.size > maxEntries) cache.delete(cache.keys().next().value as string);
    return answer;
  };
}
