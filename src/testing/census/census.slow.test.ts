import { existsSync, readFileSync } from 'node:fs';
import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { scaleCount } from '../lib/scale.testkit.ts';
import { collectCaptions } from './runs.testkit.ts';
import { toShape } from './shapes.testkit.ts';

// Captions are joined from parts, and a join can mislead although each part is true. So `shapes.txt` lists every whole
// caption that has been read. `npm run test:unit -- census -u` adds the new ones, and its difference is what to read.

const SHAPES_FILE = 'src/testing/census/shapes.txt';

/** `CENSUS_SEEDS=20` looks further. The list is kept from more seeds than these, so that a change of timing adds little. */
const SEED_COUNT = Number(process.env.CENSUS_SEEDS ?? scaleCount(4));

const readShapes = () =>
  existsSync(SHAPES_FILE) ? readFileSync(SHAPES_FILE, 'utf8').trimEnd().split('\n') : [];

test('every caption of generated runs has a shape that has been read', async () => {
  const shapes = new Set(readShapes());
  const examples = [];
  for (const seed of range(SEED_COUNT))
    for (const [caption, place] of collectCaptions(seed)) {
      const shape = toShape(caption);
      if (!shapes.has(shape)) examples.push(`${caption} (${place})`);
      shapes.add(shape);
    }
  if (examples.length > 0)
    process.stdout.write(`Captions of new shapes, which -u lists:\n${examples.join('\n')}\n`);
  await expect(`${[...shapes].sort().join('\n')}\n`).toMatchFileSnapshot('shapes.txt');
}, 1_200_000);

test('in the words of DSLabs, no caption has a word that only the papers use, or is a tautology', () => {
  const all = collectCaptions(0, 'dslabs');
  const captions = [...all.keys()];
  const papersOnly = /\b(decid\w+|decisions?|appl(y|ies|ied|ying))\b/i;
  // Decided is also the name of a constant that the MIT lab's Status returns.
  const prose = captions.map((caption) => caption.replace(') returns Decided', ''));
  expect(prose.filter((caption) => papersOnly.test(caption))).toEqual([]);
  expect(captions.join()).toContain('majority-accepted');
  const tautology = /majority[ ,][^.]*(so|got) [^.]*majority-accepted/i;
  expect(captions.filter((caption) => tautology.test(caption))).toEqual([]);
  // A lesson's what-if keeps the lesson's names for the messages.
  const ofSandbox = [...all].filter(([, place]) => !place.includes('whatIfs'));
  const unnumbered =
    /\bprepare\b|(?<!may|not|to|must|can) accept\b|’s promises?\b|promises (from|of)|“accepted”/;
  expect(ofSandbox.filter(([caption]) => unnumbered.test(caption))).toEqual([]);
});

test.each([
  ['S1 accepts pear at 2.S3.', '<S> accepts <V> at <B>.'],
  ['Instance 12: S1, S2 and S3 got “get a” chosen.', '<SS> got <V> chosen.'],
  ['C1’s Get returned 12.', '<C>’s Get returned <R>.'],
  ['A is chosen. A majority accepted it.', '<V> is chosen. A majority accepted it.'],
  // A name without its article or its quotes is a fault, and so has a shape of its own.
  ['S1 accepts no-op and get a.', '<S> accepts no-op and get <V>.'],
])('the shape of “%s” is “%s”', (caption, shape) => {
  expect(toShape(caption)).toBe(shape);
});
