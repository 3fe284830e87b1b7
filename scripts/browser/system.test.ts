import { expect, test } from 'vitest';
import { findFirefox } from './system.mjs';

const VERSIONS = {
  esr: 'Mozilla Firefox 140.12.0esr',
  current: 'Mozilla Firefox 143.0',
  broken: '',
};

test.each([
  [['esr', 'current'], { path: 'current' }],
  [['esr'], { reason: 'Playwright needs Firefox 143 or newer; found 140' }],
  [['broken'], { reason: 'Playwright needs Firefox 143 or newer; found an unknown version' }],
  [[], { reason: 'Playwright needs Firefox 143 or newer; found none' }],
])('of the Firefoxes %j, the tests use %j', (installed, expected) => {
  expect(findFirefox(installed, (path) => VERSIONS[path])).toEqual(expected);
});
