import { expect, test } from 'vitest';
import { createStripePatterns } from './stripePatterns.ts';
import { serializeSvg } from './svgNode.ts';

const CLEAR = 'rgba(0, 0, 0, 0)';
const FALLING = `repeating-linear-gradient(135deg, ${CLEAR} 0px, ${CLEAR} 6px, rgba(255, 255, 255, 0.32) 6px, rgba(255, 255, 255, 0.32) 9px)`;
const RISING = `repeating-linear-gradient(45deg, ${CLEAR} 0px 5px, rgb(1, 2, 3) 5px 6px)`;

test('stripes become one pattern, shared by all boxes that use them', () => {
  const patterns = createStripePatterns();
  expect(patterns.fillsOf(FALLING)).toEqual(['url(#stripes-1)']);
  expect(patterns.fillsOf(`${RISING}, ${FALLING}`)).toEqual(['url(#stripes-1)', 'url(#stripes-2)']);
  expect(patterns.getDefinitions().map(serializeSvg)).toEqual([
    '<pattern id="stripes-1" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">' +
      '<rect x="6" width="3" height="9" fill="#ffffff" fill-opacity="0.32"/></pattern>',
    '<pattern id="stripes-2" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(-45)">' +
      '<rect x="5" width="1" height="6" fill="#010203"/></pattern>',
  ]);
});

test('other backgrounds are omitted', () => {
  const patterns = createStripePatterns();
  for (const image of ['none', '', 'url("https://elsewhere.invalid/a.png")'])
    expect(patterns.fillsOf(image)).toEqual([]);
  expect(patterns.getDefinitions()).toEqual([]);
});
