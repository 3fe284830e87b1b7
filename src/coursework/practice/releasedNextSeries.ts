import { range } from 'd3-array';
import { isJsonEqual } from '#lib/json';
import { majoritySize } from '#protocols/shared/quorum';
import { getProposal, type Reply } from './machines.ts';
import { markNextProblem, type NextProblem } from './nextProblems.ts';
import { drawAcceptor } from './nextSeries.ts';
import { type Draw, getFromSeries, VALUE_NAMES } from './series.ts';

// This file generates the problems of the links `next-SEED-POSITION`, which are already shared and
// must not change. New series do not use it.

/**
 * Generates a random problem about a proposer, or returns null if the result is unsuitable. `isYes`
 * says whether the proposer must adopt a reported value.
 */
function drawProposer({ position, isYes, int, shuffle }: Draw<NextProblem>): NextProblem | null {
  const size = position <= 4 ? 3 : int(3, 5);
  const [value = '', ...others] = shuffle(VALUE_NAMES);
  const own = { ballot: int(5, 9), value };
  const valueAt = range(own.ballot).map(() => others[int(0, 1)] as string);
  const promise = (from: number, ballot: number): Reply => {
    const at = int(0, 2) === 0 ? 0 : int(1, ballot - 1);
    const vote = at === 0 ? null : { ballot: at, value: valueAt[at] as string };
    return { kind: 'promise', from, ballot, vote };
  };
  const [late = 0, ...senders] = shuffle(range(size));
  const promises = senders
    .slice(0, majoritySize(size) - int(0, 1))
    .map((from) => promise(from, own.ballot));
  const traps = [promises[0] as Reply, promise(late, own.ballot - int(1, 3))];
  const trap = position > 6 ? traps[int(0, 2)] : undefined;
  const problem = { size, own, promises: trap ? shuffle([trap, ...promises]) : promises };
  const proposal = getProposal(size, own, problem.promises);
  return isYes === (proposal !== null && proposal !== value) ? problem : null;
}

function drawNext(draw: Draw<NextProblem>): NextProblem | null {
  const problem = draw.position % 2 === 1 ? drawAcceptor(draw) : drawProposer(draw);
  if (!problem || draw.earlier.some((other) => isJsonEqual(other, problem))) return null;
  const { shape } = markNextProblem(problem);
  const recent = draw.earlier.slice(draw.isStrict ? -8 : -2);
  return recent.some((other) => markNextProblem(other).shape === shape) ? null : problem;
}

export const generateReleasedNextProblem = (seed: number, position: number): NextProblem =>
  getFromSeries(`next ${seed}`, position, drawNext);
