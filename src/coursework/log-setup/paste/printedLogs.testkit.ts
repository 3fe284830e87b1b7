/* Prints random logs as people write them. It uses none of the code that reads them. */

import { max, range, transpose } from 'd3-array';

/** The spellings of each value, by its label. */
const VALUES = {
  red: ['red', '"red"'],
  blue: ['blue'],
  A: ['A'],
  B: ['B'],
  v1: ['v1'],
  7: ['7'],
  'x=3': ['x=3', 'x←3', 'x<-3', 'x:=3', 'SET x=3', 'PUT x 3', 'write(x,3)', 'put(x, 3)', 'x = 3'],
  'y=1.5': ['y = 1.5', 'y=1.5'],
  'a+=2': ['a+=2', 'append(a, 2)'],
  'get a': ['get a', 'get(a)'],
  'no-op': ['no-op', 'no op', 'NOOP'],
  'inc x': ['inc x'],
};
const HOLES = ['_', '-', '⊥', '∅', 'null', 'none'];
const NOTATIONS = [
  (value, ballot) => `${value} ${ballot}`,
  (value, ballot) => `${ballot} ${value}`,
  (value, ballot) => `${value}@${ballot}`,
  (value, ballot) => `${ballot}:${value}`,
  (value, ballot) => `${value} (${ballot.replace(/[()]/g, '')})`,
  (value, ballot) => `(${value}, ${ballot})`,
  (value, ballot) => `⟨${ballot}, ${value}⟩`,
  (value, ballot) => `<${value},${ballot}>`,
  (value, ballot) => `[${ballot}, ${value}]`,
];
const BALLOTS = [
  ({ round }) => `${round}`,
  ({ round, server }) => `${round}.${server}`,
  ({ round, server }) => `${round}.S${server}`,
  ({ round, server }) => `(${round},${server})`,
];
const NAMES = [
  (i) => `S${i + 1}`,
  (i) => `S${i}`,
  (i) => `N${i + 1}`,
  (i) => `Node ${i + 1}`,
  (i) => 'ABCDE'[i],
  (i) => `${i + 1}`,
];

function pad(rows) {
  const widths = transpose(rows).map((column) => max(column, ({ length }) => length));
  return rows.map((row) => row.map((cell, i) => cell.padEnd(widths[i])));
}
const separated = (separator) => (rows) => rows.map((row) => row.join(separator));
const aligned = (gutter) => (rows) => pad(rows).map((row) => row.join(gutter).trimEnd());
const barred = (rows) => pad(rows).map((row) => `| ${row.join(' | ')} |`);
const toRule = (line, cross) => line.replace(/[^|]/g, '-').replaceAll('|', cross);

/** Each layout prints a table's rows as lines. */
export const LAYOUTS = {
  tabs: separated('\t'),
  commas: separated(', '),
  semicolons: separated(';'),
  bars: barred,
  Markdown: (rows) => barred(rows).toSpliced(1, 0, toRule(barred(rows)[0], '|')),
  'ASCII rules': (rows) => barred(rows).flatMap((line) => [toRule(line, '+'), line]),
  'wide columns': aligned('  '),
  'narrow columns': aligned(' '),
  'single spaces': separated(' '),
};

/** Returns a row of cells for each server. Every slot is used, and no server holds nothing. */
export function randomLog(pick) {
  const [size, slots, hasBallots] = [pick([3, 3, 5]), 1 + pick(5), pick(3) > 0];
  const columns = range(slots).map(() => {
    const labels = [pick(Object.keys(VALUES)), pick(Object.keys(VALUES))];
    return range(size).map(() => {
      const ballot =
        hasBallots && pick(4) > 0 ? { round: 1 + pick(9), server: 1 + pick(size) } : null;
      return pick(4) === 0 ? null : { label: pick([labels[0], ...labels]), ballot };
    });
  });
  const rows = transpose(columns);
  return [...rows, ...columns].every((cells) => cells.some(Boolean)) ? rows : randomLog(pick);
}

/** Prints a log in a layout, with random labels and notations. Also returns the log's short form. */
export function printLog(log, layout, pick) {
  const [notation, printBallot, getName] = [pick(NOTATIONS), pick(BALLOTS), pick([...NAMES, null])];
  const hole = pick(layout === 'single spaces' ? HOLES : ['', '', '', '', ...HOLES]);
  const isWhole = printBallot === BALLOTS[0];
  // A name can have a space only if something else is seen to separate the cells.
  const isSeparated =
    !/narrow|spaces/.test(layout) && (log[0].length > 1 || /bars|Mark|ASCII/.test(layout));
  const rename = (label) => (label === 'inc x' && !isSeparated ? 'inc' : label);
  const spellings = Object.fromEntries(
    Object.entries(VALUES).map(([label, all]) => [label, rename(pick(all))]),
  );
  // A whole number beside a whole number is refused in any layout.
  const getBallot = ({ label, ballot }) => (isWhole && label === '7' ? null : ballot);
  function printCell(cell) {
    if (!cell) return hole;
    const ballot = getBallot(cell);
    if (!ballot) return spellings[cell.label];
    const server = ballot.server - Number(getName === NAMES[1]);
    return notation(spellings[cell.label], printBallot({ ...ballot, server }));
  }
  function describeCell(cell) {
    const ballot = cell && getBallot(cell);
    const suffix = ballot ? `@${isWhole ? ballot.round : `${ballot.round}.${ballot.server}`}` : '';
    return cell ? rename(cell.label) + suffix : '';
  }

  const isTurned = getName !== null && pick(4) === 0;
  const hasHeading = isTurned || layout === 'Markdown' || pick(2) === 0;
  const colon = isTurned ? '' : pick(['', ':']);
  const first = pick(2);
  const prefix = pick(['', '', 'slot ']);
  const numbers = log[0].map((_, i) => `${prefix}${first + i}`);
  const corner = layout === 'single spaces' ? 'slot' : pick(['', 'slot', 'Server']);
  const rows = [
    ...(hasHeading
      ? [getName ? [prefix && corner === 'slot' ? 'Server' : corner, ...numbers] : numbers]
      : []),
    ...log.map((row, i) => [...(getName ? [getName(i) + colon] : []), ...row.map(printCell)]),
  ];
  const title = pick(['', '', '', 'Figure 3: after the crash\n', '# The logs\n\n']);
  const lines = LAYOUTS[layout](isTurned ? transpose(rows) : rows);
  return {
    text: (title + lines.join('\n') + pick(['', '\n'])).replaceAll('\n', pick(['\n', '\r\n'])),
    expected: log.map((row) => row.map(describeCell).join().replace(/,+$/, '')).join(' / '),
  };
}
