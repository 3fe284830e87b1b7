import { range } from 'd3-array';
import { type Draw, getFromSeries, VALUE_NAMES } from './series.ts';
import { solve } from './solver.ts';
import { getBallots, getValues, getVotes, type VoteTable } from './table.ts';

/**
 * The position in a series from which the problems are hard. Most hard tables either can occur only
 * through a vote that was later overwritten, or are impossible even though no value is chosen.
 */
export const FIRST_HARD_POSITION = 7;

/**
 * Returns a key that is equal for tables that differ only in the names of acceptors and values.
 * With `ignoresGaps`, the gaps between their ballots may differ too.
 */
export function getShape(table: VoteTable, ignoresGaps = false): string {
  const votes = getVotes(table);
  const ballots = ignoresGaps ? getBallots(table) : null;
  const ballotsOf = (value: string): number[] =>
    votes.flatMap((it) => (it.value === value ? (ballots?.indexOf(it.ballot) ?? it.ballot) : []));
  return getValues(table).map(ballotsOf).sort().join(' ');
}

function drawTable(size: number, draw: Draw<VoteTable>): VoteTable | null {
  const { position, isYes, earlier, isStrict, int, shuffle } = draw;
  const isHard = position >= FIRST_HARD_POSITION;
  const values = range(isHard ? 6 : position > 3 ? 4 : 3).map(() => int(0, position > 3 ? 2 : 1));
  const splitsBallot = !isYes && position % 9 === 5;
  const table = range(size).map(() => {
    const ballot = int(0, values.length);
    const value = splitsBallot ? int(0, 1) : (values[ballot - 1] ?? 0);
    return ballot === 0 ? null : { ballot, value: VALUE_NAMES[value] as string };
  });
  if (getValues(table).length < 2) return null;
  const { impossibleBallot, history, chosenIn } = solve(table);
  if (isYes !== (impossibleBallot === null)) return null;
  const isTricky = isYes
    ? history.flatMap(({ voters }) => voters).length > getVotes(table).length
    : chosenIn !== 'all';
  // Every third problem is exempt, or a tricky table would give its answer away.
  if (isStrict && (isHard ? !isTricky && position % 3 > 0 : isTricky && position <= 3)) return null;
  // A table that differs from a recent one only in its gaps is new if its answer differs too.
  const recent = earlier.slice(isStrict ? -4 : -1);
  const isRepeated =
    recent.some(
      (it) =>
        getShape(it, true) === getShape(table, true) &&
        isYes === (solve(it).impossibleBallot === null),
    ) || earlier.map((it) => getShape(it)).includes(getShape(table));
  return isRepeated ? null : shuffle(table);
}

export const generateTable = (size: number, seed: number, position: number): VoteTable =>
  getFromSeries<VoteTable>(`table ${size} ${seed}`, position, (draw) => drawTable(size, draw));
