import { expect, test } from 'vitest';
import { spreadAlongRoute } from './spreadAlongRoute';

const rounded = (places: readonly number[]) => places.map((place) => Math.round(place * 100) / 100);

test('messages that are far apart do not move', () => {
  expect(spreadAlongRoute([0.5, 0.1, 0.9], 0.2)).toEqual([0.5, 0.1, 0.9]);
});

test('the leading message moves forward as little as possible', () => {
  expect(rounded(spreadAlongRoute([0, 0, 0.1], 0.2))).toEqual([0, 0.2, 0.4]);
  expect(rounded(spreadAlongRoute([0.35, 0.3], 0.1))).toEqual([0.4, 0.3]);
});

test('at the end of the route, trailing messages are held back', () => {
  expect(rounded(spreadAlongRoute([0.95, 1, 0.2], 0.1))).toEqual([0.9, 1, 0.2]);
});

test('many messages share the route', () => {
  expect(rounded(spreadAlongRoute([1, 0.5, 0, 0, 0], 0.5))).toEqual([1, 0.75, 0, 0.25, 0.5]);
});

test('zero or one message is unchanged', () => {
  expect(spreadAlongRoute([], 0.2)).toEqual([]);
  expect(spreadAlongRoute([0.7], 0.2)).toEqual([0.7]);
});
