import { expect, test } from 'vitest';
import { SAFETY_PROPERTIES } from '#engine/safety/properties/all';
import { PROPERTY_TITLES } from './propertyTitles.ts';

test('every property has a title, and every title a property', () => {
  expect(new Set(Object.keys(PROPERTY_TITLES))).toEqual(
    new Set(SAFETY_PROPERTIES.map(({ id }) => id)),
  );
});
