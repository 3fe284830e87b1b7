import { formatList } from '#protocols/shared/ruleText';

/** A ballot as the user wrote it: `3`, or with a server as in `3.1`, `3.S1` or `3.A`. */
export interface WrittenBallot {
  readonly round: number;
  /**
   * The ballot's server, such as prefix "S" and number 1 for `3.S1`, or null if it has none. For a
   * server that is a single letter, the prefix is null and A counts as 1.
   */
  readonly server: { readonly prefix: string | null; readonly number: number } | null;
  /**
   * Whether the ballot is written like `3.0`, which may mean server 0 but is also how some programs
   * print the number 3.
   */
  readonly mayBeWhole?: boolean;
}

const MAX_ROUND = 999;
const MAX_SERVER = 99;
const BALLOT = /^(\d+)(?:\.(?:([a-z]*)(0|[1-9]\d*)|([a-z])))?$/i;
const BEFORE_A = 'A'.charCodeAt(0) - 1;

export const BALLOT_RULE = `the ballot must be a whole number from 0 to ${MAX_ROUND}, or a round and a server such as 3.1 or 1.S2`;

export function readBallot(text: string): WrittenBallot | null {
  const dotted = text
    .replace(/^\( ?(\w+) ?[,.] ?(\w+) ?\)$/, '$1.$2')
    .replace(/^\( ?(.*?) ?\)$/, '$1')
    .replace(/^(?:ballot|round|proposal) |^#/i, '');
  const [, round, prefix = '', number, letter] = BALLOT.exec(dotted.toUpperCase()) ?? [];
  if (!round || Number(round) > MAX_ROUND || Number(number) > MAX_SERVER) return null;
  const server = letter
    ? { prefix: null, number: letter.charCodeAt(0) - BEFORE_A }
    : number
      ? { prefix, number: Number(number) }
      : null;
  return { round: Number(round), server, mayBeWhole: /^\d+\.0$/.test(text) };
}

export function formatWrittenBallot({ round, server }: WrittenBallot): string {
  if (!server) return `${round}`;
  const { prefix, number } = server;
  return `${round}.${prefix === null ? String.fromCharCode(BEFORE_A + number) : prefix + number}`;
}

export const isSameNotation = (a: WrittenBallot, b: WrittenBallot): boolean =>
  a.server?.prefix === b.server?.prefix;

/**
 * A two-way mapping between the ballots in the user's table and the solver's ballots, which are
 * consecutive whole numbers from 1.
 */
export interface Numbering {
  toNumber(ballot: WrittenBallot): number;
  formatBallot(ballot: number): string;
  /**
   * A note for the user on which ballots are assumed to exist. It is null if the table's ballots
   * are already whole numbers from 1.
   */
  readonly note: string | null;
}

/**
 * Numbers the user's ballots for the solver. If ballots name a server, every round is assumed to
 * have one ballot per server. There are as many servers as acceptors, or more if a ballot names a
 * higher one.
 */
export function numberBallots(ballots: readonly WrittenBallot[], acceptors: number): Numbering {
  const sample = ballots[0]?.server ?? null;
  const servers = ballots.map(({ server }) => server?.number ?? 1);
  const firstRound = Math.min(1, ...ballots.map(({ round }) => round));
  const firstServer = Math.min(1, ...servers);
  const perRound = sample ? Math.max(acceptors, Math.max(...servers) - firstServer + 1) : 1;
  const toNumber = ({ round, server }: WrittenBallot): number =>
    (round - firstRound) * perRound + (server?.number ?? 1) - firstServer + 1;
  const formatBallot = (ballot: number): string =>
    formatWrittenBallot({
      round: firstRound + Math.floor((ballot - 1) / perRound),
      server: sample && { ...sample, number: firstServer + ((ballot - 1) % perRound) },
    });
  if (!sample && firstRound === 1) return { toNumber, formatBallot, note: null };

  const used = ballots.map(toNumber).sort((a, b) => a - b);
  const gaps = used.flatMap((ballot, i) => {
    const [from, to] = [(used[i - 1] ?? 0) + 1, ballot - 1];
    if (from > to) return [];
    return from === to ? formatBallot(to) : `${formatBallot(from)} to ${formatBallot(to)}`;
  });
  const order = sample
    ? `Ballots are ordered by round, then server, with ${perRound} in each round (${formatBallot(1)} to ${formatBallot(perRound)}).`
    : 'Ballot 0 is read as a real ballot, with none below it.';
  const unused =
    gaps.length > 0
      ? `Unused ballots that may have run: ${formatList(gaps)}.`
      : 'No unused ballot lies between those shown.';
  return { toNumber, formatBallot, note: `${order} ${unused}` };
}
