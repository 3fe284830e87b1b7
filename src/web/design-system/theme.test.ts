import { readFileSync } from 'node:fs';
import { cross, pairs, range, sum } from 'd3-array';
import { describe, expect, test } from 'vitest';

const CSS = readFileSync(new URL('./theme.css', import.meta.url), 'utf8');
const VALUES = range(6).map((i) => `value-${i}`);

/** The simulation of Machado, Oliveira and Fernandes (2009), on linear RGB. */
const SIGHTS = {
  protanopia: [
    [0.152, 1.053, -0.205],
    [0.115, 0.786, 0.099],
    [-0.004, -0.048, 1.052],
  ],
  deuteranopia: [
    [0.367, 0.861, -0.228],
    [0.28, 0.673, 0.047],
    [-0.012, 0.043, 0.969],
  ],
};
const FULL_SIGHT = [
  [1, 0, 0],
  [0, 1, 0],
  [0, 0, 1],
];
const RGB_TO_LMS = [
  [0.4122, 0.5363, 0.0515],
  [0.2119, 0.6807, 0.1074],
  [0.0883, 0.2817, 0.63],
];
const LMS_TO_OKLAB = [
  [0.2105, 0.7936, -0.0041],
  [1.978, -2.4286, 0.4506],
  [0.0259, 0.7828, -0.8087],
];

/** Distances are in OKLab, times 100. Most runs have only two values, so those differ most. */
const MIN_DISTANCE = 9;
const MIN_DISTANCE_OF_FIRST_TWO = { protanopia: 18.3, deuteranopia: 24.6 };

const dot = (a, b) => sum(a, (x, i) => x * b[i]);
const multiply = (matrix, vector) => matrix.map((row) => dot(row, vector));
const toLinear = (rgb) => rgb.map((x) => (x <= 0.04045 ? x / 12.92 : ((x + 0.055) / 1.055) ** 2.4));

function readToken(selector, pattern) {
  const [block] = CSS.split(`${selector} {`)[1].split('}');
  return (pattern.exec(block) ?? pattern.exec(CSS)).slice(1);
}

function readColour(selector, name) {
  const bytes = readToken(selector, new RegExp(`--${name}: #(..)(..)(..);`));
  return bytes.map((byte) => Number.parseInt(byte, 16) / 255);
}

function getContrast(...colours) {
  const luminances = colours.map((rgb) => dot([0.2126, 0.7152, 0.0722], toLinear(rgb)) + 0.05);
  return Math.max(...luminances) / Math.min(...luminances);
}

function getDistance(sight, colours) {
  const [a, b] = colours.map((rgb) => {
    const seen = multiply(SIGHTS[sight] ?? FULL_SIGHT, toLinear(rgb)).map((x) =>
      Math.min(1, Math.max(0, x)),
    );
    return multiply(LMS_TO_OKLAB, multiply(RGB_TO_LMS, seen).map(Math.cbrt));
  });
  return 100 * Math.hypot(...a.map((x, i) => x - b[i]));
}

describe.each([':root', '[data-theme="dark"]', '[data-theme="projector"]'])('%s', (selector) => {
  const read = (name) => readColour(selector, name);

  const cases = cross(['lines', 'fills'], Object.keys(SIGHTS));
  test.each(cases)(
    'the %s of the values, the no-op and a failure differ with %s',
    (kind, sight) => {
      const readKind = (name) =>
        read(kind === 'fills' && name !== 'violation' ? `${name}-fill` : name);
      const common = [...VALUES.slice(0, 3), 'no-op', 'violation'];
      const commonPairs = common.flatMap((one, i) =>
        common.slice(0, i).map((other) => [one, other]),
      );
      const neighbours = pairs([...VALUES, VALUES[0]]);
      for (const pair of [...commonPairs, ...neighbours])
        expect(getDistance(sight, pair.map(readKind)), pair.join()).toBeGreaterThan(MIN_DISTANCE);
      const firstTwo = VALUES.slice(0, 2).map(readKind);
      expect(getDistance(sight, firstTwo)).toBeGreaterThan(MIN_DISTANCE_OF_FIRST_TWO[sight]);
    },
  );

  test('each value has 4.5:1 against the grounds and its own tint', () => {
    const grounds = ['paper', 'surface'].map(read);
    for (const name of [...VALUES, 'no-op']) {
      const colour = read(name);
      const fill = read(`${name}-fill`);
      const share = Number(readToken(selector, /--tint-share: (\d+)%/)) / 100;
      const tints = grounds.map((ground) => ground.map((x, i) => x + share * (fill[i] - x)));
      for (const other of [...grounds, ...tints])
        expect(getContrast(colour, other), name).toBeGreaterThan(4.5);
    }
  });

  test('each fill carries dark text, and differs from an accepted and a forgotten cell', () => {
    for (const name of [...VALUES, 'no-op']) {
      const fill = read(`${name}-fill`);
      expect(getContrast(fill, read('on-value')), name).toBeGreaterThan(5.5);
      for (const ground of ['paper', 'sunken'])
        expect(getDistance('full', [fill, read(ground)]), name).toBeGreaterThan(MIN_DISTANCE);
    }
  });
});
