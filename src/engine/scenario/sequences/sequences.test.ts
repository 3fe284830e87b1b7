import { expect, test } from 'vitest';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';

// PMMC message by message, with what every role must hold at each point.

const { files, play } = getBundledScenarios('../../src/engine/scenario/sequences');

test('the scenarios exist', () => expect(files).toHaveLength(3));

test.each(files)('%s', (name) => expect(play(name).violations).toEqual([]));
