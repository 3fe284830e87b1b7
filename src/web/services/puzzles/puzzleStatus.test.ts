import { expect, test } from 'vitest';
import { PUZZLES } from '#engine/scenario/course/puzzles';
import { NO_HELP } from './puzzleHelp.ts';
import { getPuzzleStatus } from './puzzleStatus.ts';

const FIRST = {
  ...PUZZLES[0],
  challenge: { par: 1, hints: ['One.', 'Two.'] },
  faultCount: 0,
  isSolved: false,
  isImpossible: false,
  ending: null,
};
const SOLVED = { isSolved: true, faultCount: 1 };
const OWN = { id: null, faults: [], challenge: { hints: ['One.'] } };
const IMPOSSIBLE = { id: 'puzzles/break-paxos', isImpossible: true };
const OVERLAP = { ...IMPOSSIBLE, ending: { sharedServer: 2 } };
const tried = (count) => ({ tries: Array.from({ length: count }, (_, i) => String(i)) });
const next = (id) => ({ kind: 'next', id: `puzzles/${id}` });

const UNTRIED = {
  verdict: 'untried',
  isOver: false,
  hint: null,
  mayGiveUp: false,
  lacksTick: false,
  step: { kind: 'hint' },
};
const WON = { verdict: 'solved', isOver: true, step: next('second-ballot') };
const REVEALED = { verdict: 'impossible', isOver: true, step: { kind: 'whyNot' } };

// Each row lists how the puzzle, the help, the surroundings and the status differ from the start.
test.each([
  ['at the start', {}, {}, {}, {}],
  ['after a miss', { faultCount: 1 }, {}, {}, { verdict: 'notSolved' }],
  ['after a hint', {}, { hintCount: 1 }, {}, { hint: 'One.' }],
  ['after the last hint', {}, { hintCount: 2 }, {}, { hint: 'Two.', step: { kind: 'solution' } }],
  ['after many tries at a solvable one', {}, tried(20), {}, {}],
  ['solved by the player', SOLVED, { hintCount: 1 }, { isTicked: true }, WON],
  ['solved by somebody else', SOLVED, {}, {}, { ...WON, lacksTick: true }],
  ['solved in an embed', SOLVED, {}, { isEmbedded: true }, { ...WON, step: null }],
  [
    'last of all',
    { ...SOLVED, id: PUZZLES.at(-1).id },
    {},
    { isTicked: true },
    { ...WON, step: null },
  ],
  ['a file without a par', OWN, tried(20), {}, {}],
  ['a file after its last hint', OWN, { hintCount: 1 }, {}, { hint: 'One.', step: null }],
  ['a solved file', { ...OWN, ...SOLVED }, {}, {}, { ...WON, step: null }],
  ['impossible, after five tries', OVERLAP, tried(5), {}, { mayGiveUp: true }],
  ['impossible, after six tries', IMPOSSIBLE, tried(6), {}, REVEALED],
  ['given up', IMPOSSIBLE, { hasGivenUp: true, hintCount: 1 }, {}, REVEALED],
  ['explained', OVERLAP, { hasGivenUp: true }, {}, { ...REVEALED, step: next('no-op') }],
])('a puzzle’s status: %s', (_, puzzle, help, surroundings, status) => {
  expect(
    getPuzzleStatus(
      { ...FIRST, ...puzzle },
      { ...NO_HELP, ...help },
      { isTicked: false, isEmbedded: false, ...surroundings },
    ),
  ).toEqual({ ...UNTRIED, ...status });
});
