import { describe, expect, test } from 'vitest';
import { getBundledScenarios } from '../bundledScenarios.testkit';

// Runs that once failed, with the correct behaviour asserted in each script: two values in one
// slot, an undetected stale read, a client that never got a reply.

const { files, play } = getBundledScenarios('../../src/scenario/regressions');

test('the scenarios exist', () => expect(files).toHaveLength(27));

describe.each(files)('%s', (name) => {
  test('passes', () => expect(play(name).cue.failure).toBeNull());
});
