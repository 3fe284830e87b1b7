import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';

/** Pairs of paths that an import cannot tell apart on macOS and Windows. */
function findCaseCollisions(paths) {
  const seen = new Map();
  return paths.flatMap((path) => {
    const module = path.replace(/\.(tsx?|m?js|json)$/, '');
    const other = seen.get(module.toLowerCase());
    seen.set(module.toLowerCase(), module);
    return other !== undefined && other !== module ? [[other, module]] : [];
  });
}

test.each(['src', 'e2e', 'scripts', 'public'])('no two names in %s differ only in case', (root) => {
  expect(findCaseCollisions(readdirSync(root, { recursive: true }))).toEqual([]);
});

test('a collision is found across extensions', () => {
  expect(findCaseCollisions(['a/Log.tsx', 'a/log.ts', 'b/log.ts'])).toEqual([['a/Log', 'a/log']]);
});
