import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const sheets = readdirSync('src', { recursive: true })
  .filter((file) => file.endsWith('.css'))
  .map((file) => ({ file, text: readFileSync(join('src', file), 'utf8') }));

const findAll = (pattern) =>
  sheets.flatMap(({ file, text }) =>
    [...text.matchAll(pattern)].map(([, value]) => ({ file, value })),
  );

test('every font size is inherited or comes from a token', () => {
  const sizes = findAll(/\sfont-size: ([^;]+);/g);
  expect(sizes.length).toBeGreaterThan(100);
  expect(sizes.filter(({ value }) => !/^(inherit|1em)$|var\(--(?!scale)/.test(value))).toEqual([]);
});

test('media queries name their breakpoints', () => {
  const queries = findAll(/@media ([^{]+)\{/g);
  expect(queries.length).toBeGreaterThan(20);
  expect(queries.filter(({ value }) => /\d/.test(value))).toEqual([]);
});

test('on screen, no rule styles any child of an element that has something', () => {
  // The browser would restyle the whole page whenever any element is added.
  const rules = findAll(/(:has\(.*\) >? ?(\*|:not\().*)\{/g);
  const nested = findAll(
    /^( *)\S.*:has\(.*\{\n(?:\1 .*\n|\n)*?\1 +(?:.*> )?(?:\*|:not\().*[{,]$/gm,
  );
  expect([...rules, ...nested].filter(({ file }) => !file.endsWith('handout.css'))).toEqual([]);
});

test('no rule styles a common element below an element that has something', () => {
  // Browsers treat all such rules as one, so every step would restyle all elements of that kind.
  const flat = findAll(/(:has\(.*\)\S*(?: .*)? (?:span|text|div|g|\.button))(?: \{|,)$/gm);
  const nested = findAll(/(:has\(.*\) \{[^}]*\n +[>&]? ?(?:span|text|div|g|\.button)) \{/g);
  expect([...flat, ...nested]).toEqual([]);
});
