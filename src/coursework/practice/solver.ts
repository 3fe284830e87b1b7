import { range } from 'd3-array';
import { majoritySize } from '#protocols/shared/quorum';
import {
  getBallots,
  getMajorities,
  getSubsets,
  getValues,
  getVotes,
  type VoteTable,
} from './table.ts';

/**
 * Both phases of one ballot: who promised, the proposed value and who voted. Any run of Paxos casts
 * the same votes as some sequence of such rounds.
 */
export interface Round {
  readonly ballot: number;
  readonly promisers: readonly number[];
  readonly value: string;
  readonly voters: readonly number[];
}

export interface Solution {
  /**
   * The lowest ballot such that no history of Paxos matches the table's votes up to that ballot. It
   * is null if the table can occur.
   */
  readonly impossibleBallot: number | null;
  /**
   * The matching history with the fewest ballots, and then the fewest votes. If the table cannot
   * occur, it stops before the impossible ballot.
   */
  readonly history: readonly Round[];
  /**
   * Whether a value is chosen in all, some or none of the histories that match the table. If one is
   * chosen, it is the value of the history's last ballot.
   */
  readonly chosenIn: 'all' | 'some' | 'none';
}

/** The best history so far that leads to one state of the search. */
interface Node {
  /**
   * For each majority, the value that it forces a new ballot to propose, as an index from 1 into
   * the table's values, or 0 for none. Nothing else affects later ballots.
   */
  readonly forced: readonly number[];
  readonly isChosen: boolean;
  readonly cost: number;
  readonly last: { readonly round: Round; readonly before: Node } | null;
}

type Nodes = Map<number, Node>;

const FREE = 0;
/**
 * The cost of one ballot in a history, where a vote costs 1. It exceeds the votes of any history,
 * so that having fewer ballots always counts first.
 */
const BALLOT_COST = 1000;

/**
 * Decides whether Paxos can reach a table of votes, by following every history ballot by ballot.
 * Only the table's values are tried. A history that uses another value still matches the table if
 * that value's ballots are removed, because no other proposal depends on them.
 */
export function solve(table: VoteTable): Solution {
  const majorities = getMajorities(table.length);
  const values = getValues(table);
  const acceptorsWhere = (test: (latest: number) => boolean): number[] =>
    range(table.length).filter((acceptor) => test(table[acceptor]?.ballot ?? 0));

  /**
   * Runs `ballot` in every possible way after each search state in `from`, and stores the results
   * in `into`. Returns the states that are new there or got a cheaper history.
   */
  function runBallot(from: Nodes, into: Nodes, ballot: number, allowed: readonly string[]): Nodes {
    const required = acceptorsWhere((latest) => latest === ballot);
    const choices = getSubsets(acceptorsWhere((latest) => latest > ballot))
      .map((hidden) => [...required, ...hidden].sort())
      .filter((voters) => voters.length > 0)
      .map((voters) => ({
        voters,
        meets: majorities.map((majority) => majority.some((it) => voters.includes(it))),
      }));
    const improved: Nodes = new Map();
    for (const before of from.values())
      for (const value of allowed) {
        const code = values.indexOf(value) + 1;
        const promisers = majorities[before.forced.findIndex((it) => it === code || it === FREE)];
        if (!promisers) continue;
        for (const { voters, meets } of choices) {
          const isChosen = before.isChosen || voters.length >= majoritySize(table.length);
          let key = Number(isChosen);
          for (let i = 0; i < meets.length; i++)
            key = key * (values.length + 1) + (meets[i] ? code : (before.forced[i] as number));
          const cost = before.cost + BALLOT_COST + voters.length;
          if (cost >= (into.get(key)?.cost ?? Number.POSITIVE_INFINITY)) continue;
          const forced = before.forced.map((old, i) => (meets[i] ? code : old));
          const round = { ballot, promisers, value, voters };
          const node = { forced, isChosen, cost, last: { round, before } };
          into.set(key, node);
          improved.set(key, node);
        }
      }
    return improved;
  }

  const start = { forced: majorities.map(() => FREE), isChosen: false, cost: 0, last: null };
  let nodes: Nodes = new Map([[0, start]]);
  let previous = 0;
  for (const ballot of getBallots(table)) {
    // The unused ballots in a gap are interchangeable, so the loop ends once one of them improves
    // nothing.
    let frontier = new Map(nodes);
    for (let hidden = previous + 1; hidden < ballot && frontier.size > 0; hidden++)
      frontier = runBallot(frontier, nodes, hidden, values);
    const shown = getValues(getVotes(table).filter((vote) => vote.ballot === ballot));
    const next = runBallot(nodes, new Map(), ballot, shown.length === 1 ? shown : []);
    if (next.size === 0) return summarize([...nodes.values()], ballot);
    nodes = next;
    previous = ballot;
  }
  return summarize([...nodes.values()], null);
}

function summarize(nodes: readonly Node[], impossibleBallot: number | null): Solution {
  const history: Round[] = [];
  const best = nodes.reduce((a, b) => (b.cost < a.cost ? b : a));
  for (let { last } = best; last; last = last.before.last) history.unshift(last.round);
  const chosen = nodes.filter(({ isChosen }) => isChosen).length;
  const chosenIn = chosen === nodes.length ? 'all' : chosen > 0 ? 'some' : 'none';
  return { impossibleBallot, history, chosenIn };
}
