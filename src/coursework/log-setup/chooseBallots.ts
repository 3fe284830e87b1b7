/*
 * Turns the ballots that the user typed into ballots that the servers can use. Typed ballots may
 * have no owner, as in `red 3`, or a round that is 0 or very high. Only their order matters.
 */

import { max, range, sort, sum } from 'd3-array';
import { type Ballot, formatBallot } from '#protocols/shared/ballot';
import { formatList } from '#protocols/shared/ruleText';
import type { Address } from '#simulator/address';
import { formatWrittenBallot, type WrittenBallot } from '../tables/ballots.ts';
import { listBallots, mapBallots, type WantedLog } from './log.ts';

/** A log with ballots that the servers can use. */
export interface BallotChoice {
  readonly log: WantedLog;
  /** A sentence that says which ballots were chosen. It is null if they are the typed ones. */
  readonly note: string | null;
}

/** The highest round that is used as typed. A server needs a few steps for each round. */
const MAX_ROUND = 20;
/** Rounds that are this far apart have room between them for a ballot of every server. */
const WIDE_GAP = 2;
const MAX_CHOICES = 8;

const getKey = ({ round, server }: WrittenBallot): string => `${round}.${server?.number ?? ''}`;

/** Whether every ballot of the log names one of its servers. */
export const hasOwners = (log: WantedLog<WrittenBallot>): boolean =>
  listBallots(log).every(({ server }) => log.columns[0]?.[(server?.number ?? 0) - 1] !== undefined);

/** Returns usable rounds for these ascending ones. Equal rounds stay equal. */
function fitRounds(rounds: readonly number[]): readonly number[] {
  if (rounds.every((round) => round >= 1 && round <= MAX_ROUND)) return rounds;
  let fitted = 0;
  return rounds.map((round, i) => {
    const gap = i === 0 ? Math.max(1, round) : round - (rounds[i - 1] as number);
    fitted += Math.min(gap, WIDE_GAP);
    return fitted;
  });
}

/**
 * Lists the servers, starting with the likeliest owner of a ballot. An owner usually votes for its
 * own proposals, and is the first to decide them.
 */
function rankOwners({ columns }: WantedLog<WrittenBallot>, key: string): Address[] {
  const rate = (server: Address): number =>
    sum(columns, (cells) => {
      const vote = cells.find((cell) => cell?.ballot && getKey(cell.ballot) === key);
      const own = cells[server - 1];
      if (!vote || !own) return 0;
      return own.label === vote.label
        ? 2 + 2 * Number(own.isDecided) + Number(own.ballot !== null && getKey(own.ballot) === key)
        : 1;
    });
  return sort(range(1, (columns[0]?.length ?? 0) + 1), (server) => -rate(server));
}

/**
 * Lists ways to give the log usable ballots in the typed order, starting with the most promising.
 * There is only one way if the ballots have owners.
 */
export function listBallotChoices(log: WantedLog<WrittenBallot>): readonly BallotChoice[] {
  const typed = sort(
    new Map(listBallots(log).map((ballot) => [getKey(ballot), ballot])).values(),
    ({ round }) => round,
    ({ server }) => server?.number,
  );
  const keys = typed.map(getKey);
  const isOwned = hasOwners(log);
  // Ballots that get new owners need a round each, or the owners could change their order.
  const isOwnRound = isOwned || typed.every(({ server }) => server === null);
  const rounds = fitRounds(typed.map(({ round }, i) => (isOwnRound ? round : WIDE_GAP * (i + 1))));
  const rankings = typed.map(({ server }, i) =>
    isOwned && server ? [server.number] : rankOwners(log, keys[i] as string),
  );
  const best = rankings.map(([owner]) => owner as Address);
  const others = range(1, max(rankings, ({ length }) => length) ?? 0).flatMap((rank) =>
    rankings.map((ranking, i) => best.with(i, ranking[rank] as Address)),
  );
  return [best, ...others].slice(0, MAX_CHOICES).map((owners) => {
    const chosen = owners.map((server, i): Ballot => ({ round: rounds[i] as number, server }));
    const isAsTyped = isOwned && typed.every(({ round }, i) => round === rounds[i]);
    const [from, to] = [typed.map(formatWrittenBallot), chosen.map(formatBallot)].map((it) =>
      formatList(it),
    );
    const note =
      typed.length > 1
        ? `This run uses the ballots ${to} for your ${from}, in the same order.`
        : `This run uses the ballot ${to} for your ${from}.`;
    return {
      log: mapBallots(log, (ballot) => chosen[keys.indexOf(getKey(ballot))] as Ballot),
      note: isAsTyped ? null : note,
    };
  });
}
