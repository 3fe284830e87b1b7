import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { WORDINGS } from './captions.testkit.ts';

const TEST_FILES = ['src/**/*.{test,testkit}.{ts,tsx}', 'e2e/**/*.ts'];

/**
 * The files that may have a caption's words: the kit, the claims and the census. The lab
 * checker, Practice and the commands word their own texts, and cannot import the captions.
 */
const EXEMPT_FILES =
  /testing[\\/](captions\.|claims|census)|Claims\.testkit|^src[\\/](coursework|cli)[\\/]/;

/** A comment that begins like this exempts the code below it, up to the first comma or semicolon that ends a line. */
const EXEMPTION = '// These words belong to';

/** In a test's regular expression, a special character may have a backslash before it. */
const escapeText = (text: string): string => text.replace(/[.*+?^$()|]/g, '\\\\?\\$&');

/** Returns the pattern that finds the required words of a wording, with any text for its values. */
function toQuotation(wording: string): RegExp {
  const words = wording.replace(/\[.*?\]/g, '').replace(/^\{\w+\} ?| ?\{\w+\}$/g, '');
  // A single word, such as "succeeded", counts only beside a client or a request such as a=x.
  if (/^\w+$/.test(words)) return new RegExp(`(?:C\\d|=\\w+) ${words}|${words} \\w+\\+?=`);
  return new RegExp(`${escapeText(words).replace(/\{\w+\}/g, '.+?')}(?![a-z])`);
}

const QUOTATIONS = Object.entries(WORDINGS).map(
  ([name, wording]) => [name, toQuotation(wording)] as const,
);
const ANY_QUOTATION = new RegExp(QUOTATIONS.map(([, { source }]) => source).join('|'));

/** Exempted code, a comment, or the title of a test. */
const IGNORED_TEXT = new RegExp(
  [
    `^ *${EXEMPTION}[^]*?[,;]$`,
    String.raw`^ *(?:\/\/|\/?\*).*`,
    String.raw`(?:\b(?:test|describe)[\w.]*|\))\(\s*(['\x60]).*?\1`,
  ].join('|'),
  'gm',
);

function findQuotations(source: string): string[] {
  if (!ANY_QUOTATION.test(source)) return [];
  return source
    .replace(IGNORED_TEXT, (text) => text.replace(/.+/g, ''))
    .split('\n')
    .flatMap((line, index) => {
      if (!ANY_QUOTATION.test(line)) return [];
      const [name] = QUOTATIONS.find(([, quotation]) => quotation.test(line));
      return `${index + 1}: use says.${name}`;
    });
}

test('no test quotes a caption that has a wording in captions.testkit.ts', () => {
  const quotations = globSync(TEST_FILES)
    .filter((file) => !EXEMPT_FILES.test(file))
    .flatMap((file) => findQuotations(readFileSync(file, 'utf8')).map((one) => `${file}:${one}`));
  const advice = `Recognize a caption with \`says\` from src/testing/captions.testkit.ts instead of quoting it. If another text merely has the same words, say which in a comment above it that begins "${EXEMPTION}".`;
  expect(quotations, advice).toEqual([]);
});

test('a quotation is found in code, but not in a comment, a title or exempted code', () => {
  const words = WORDINGS.allServersUp;
  const source = [
    `// ${words}`,
    `test('${words}', () => {`,
    `  ${EXEMPTION} a label.`,
    `  expect(label).toBe('${words}');`,
    `  expect(caption).toMatch(/^${words}/);`,
    '});',
  ];
  expect(findQuotations(source.join('\n'))).toEqual(['5: use says.allServersUp']);
});
