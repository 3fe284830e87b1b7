import { describe, expect, test } from 'vitest';
import { shippedIn } from '../shipped.testkit';

// Runs that once went wrong, each with what is right in its script: two values in one slot, a stale read that passed for a
// right one, a client that was never answered.

const { files, play } = shippedIn('../../src/scenarios/regressions');

test('they are here', () => expect(files).toHaveLength(27));

describe.each(files)('%s', (name) => {
  test('does what is right', () => expect(play(name).cue.failure).toBeNull());
});
