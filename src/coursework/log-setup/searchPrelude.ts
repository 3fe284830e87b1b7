/*
 * Searches for a prelude: scripted steps that lead the simulated servers to the log that the user
 * typed into *Set up a log*. The log's ballots are played in ascending order, and each accept
 * reaches only the servers whose cells need that vote. If those ballots are not enough, up to three
 * more are added.
 */

import { range, sort, sum } from 'd3-array';
import type { ClusterSettings, Step } from '#engine/scenario/format/index';
import { MAX_PRELUDE_STEPS } from '#engine/scenario/format/limits';
import { getPlayedPrelude } from '#engine/scenario/prelude';
import { eventToStep } from '#engine/scenario/sharing/record/eventToStep';
import type { ClusterWorld } from '#protocols/api/world';
import { getProtocol } from '#protocols/registry/protocols';
import { isLeading } from '#protocols/registry/serverQueries';
import type { Ballot } from '#protocols/shared/ballot';
import { encodeOperation, FORMER_CLERKS } from '#protocols/shared/kv/operation';
import { type Address, CLERK_ADDRESS_BASE } from '#simulator/address';
import { createDriver, type Driver } from './driver.ts';
import { announceDecision, playRound, settleProposers } from './leaderless.ts';
import { type CellPlace, matchesCell, readCell, type WantedLog } from './log.ts';
import { type Goal, listGivenBallots, listPlans, type Turn, withOwnBallots } from './plans.ts';
import { parseRequest } from './spelling.ts';
import { lacksLeadersVote, playLearningTerms, playTerm, settleLeader } from './withLeader.ts';

/**
 * A prelude (the scripted steps that set up the log before the run starts), and the cluster
 * settings that it is written for.
 */
export interface FoundPrelude {
  readonly cluster: ClusterSettings;
  readonly prelude: readonly Step[];
}

/** The result of a failed search, with the first cell that its closest attempt got wrong. */
interface Miss {
  readonly missed: CellPlace;
}

/** How the ballots of a plan are played. */
type Style = Omit<Turn, 'ballot' | 'later'>;

/** Plays plans under one protocol. */
interface Player {
  readonly styles: readonly Style[];
  /** Plays one ballot, and returns false if the plan cannot go on. */
  play(goals: readonly Goal[], turn: Turn): boolean;
  /** Spreads the decisions after a plan's last ballot. */
  finish(goals: readonly Goal[]): void;
}

const MAX_ADDED_BALLOTS = 3;
const STYLES: readonly Style[] = [{ isEager: false }, { isEager: true }];

/**
 * Searches for a prelude, which is a list of steps that leads real servers to the wanted log. A
 * prelude is returned only if playing it, with all safety checks, gives exactly the wanted cells.
 * The generator yields after each plan (sequence of ballots) that it tries, so that the caller can
 * keep the page responsive.
 * @param maxPlans the number of plans to try. A count is used instead of a time limit, so that
 *   every computer gives the same answer.
 */
export function* searchPrelude(
  log: WantedLog,
  base: ClusterSettings,
  maxPlans: number,
): Generator<void, FoundPrelude | Miss> {
  const { hasLeader, first } = getProtocol(base.protocol);
  const goals = listGoals(log, first);
  let missed: CellPlace = { column: 0, server: 1 };

  const listMisses = (world: ClusterWorld, some: readonly Omit<Goal, 'toValue'>[]): CellPlace[] =>
    some.flatMap(({ slot, cells }) =>
      world.nodes.flatMap(({ address: server }) =>
        matchesCell(readCell(world, server, slot), cells[server - 1] ?? null)
          ? []
          : { column: slot - first, server },
      ),
    );

  function isExact(found: FoundPrelude): boolean {
    const played = getPlayedPrelude(found);
    const slotAfter = { slot: first + goals.length, cells: [] };
    return played?.failure === null && listMisses(played.world, [...goals, slotAfter]).length === 0;
  }

  /**
   * Tries sequences of ballots, the shortest first, until one produces the wanted cells. Returns
   * whether one did. The steps of that sequence stay in the driver.
   */
  function* tryPlans(
    driver: Driver,
    some: readonly Goal[],
    player: Player,
  ): Generator<void, boolean> {
    const owners = sort(driver.servers, (server) => -rateOwner(server, some));
    let fewestMisses = Number.POSITIVE_INFINITY;
    const reaches = (aims: readonly Goal[], ballots: readonly Ballot[], style: Style): boolean =>
      driver.attempt(() => {
        ballots.every((ballot, i) =>
          player.play(aims, { ballot, later: ballots.slice(i + 1), ...style }),
        );
        player.finish(aims);
        const misses = listMisses(driver.getWorld(), some);
        if (misses.length < fewestMisses) missed = misses[0] ?? missed;
        fewestMisses = Math.min(fewestMisses, misses.length);
        return misses.length === 0;
      });
    function* search(aims: readonly Goal[], limit: number): Generator<void, boolean> {
      let tried = 0;
      for (const count of range(MAX_ADDED_BALLOTS + 1))
        for (const ballots of listPlans(listGivenBallots(aims), count, owners)) {
          if (tried++ > limit) return false;
          for (const style of player.styles.slice(0, ballots.length > 1 ? undefined : 1)) {
            if (reaches(aims, ballots, style)) return true;
            yield;
          }
        }
      return false;
    }
    if (yield* search(some, maxPlans)) return true;
    const numbered = withOwnBallots(some);
    return numbered !== null && (yield* search(numbered, maxPlans / 10));
  }

  function* buildWithLeader(driver: Driver, callsSelf: boolean): Generator<void, boolean> {
    const play: Player['play'] = (aims, turn) => playTerm(driver, aims, turn, callsSelf);
    const isReached = yield* tryPlans(driver, goals, {
      styles: STYLES,
      play,
      finish: (aims) => playLearningTerms(driver, aims, (turn) => play(aims, turn)),
    });
    if (isReached) settleLeader(driver, log, goals);
    return isReached;
  }

  function* buildWithoutLeader(driver: Driver): Generator<void, boolean> {
    const player: Player = {
      styles: [...STYLES, { isEager: false, ownerAbstains: true }],
      play: ([goal], turn) => playRound(driver, goal as Goal, turn),
      finish: ([goal]) => announceDecision(driver, goal as Goal),
    };
    for (const goal of goals) if (!(yield* tryPlans(driver, [goal], player))) return false;
    settleProposers(driver, goals);
    return true;
  }

  // By default, a leader votes for its own proposals by a direct call. Only a leader that sends
  // itself messages can miss such a vote.
  const mayCallSelf = !hasLeader || !goals.some(lacksLeadersVote);
  for (const toSelf of ['call', 'message'] as const) {
    if (toSelf === 'call' ? !mayCallSelf : !hasLeader) continue;
    const driver = createDriver({ ...base, toSelf });
    const build = hasLeader
      ? buildWithLeader(driver, toSelf === 'call')
      : buildWithoutLeader(driver);
    if (!(yield* build)) continue;
    for (const node of log.crashed) driver.act({ type: 'crash', node });
    const prelude = toPrelude(driver);
    if (!prelude) continue;
    // Returning to the usual setting restarts the servers, which would depose a leader that is to go on.
    const keepsLeader = driver.getWorld().nodes.some(({ state }) => state && isLeading(state));
    const clusters = [...(keepsLeader ? [] : [base]), { ...base, toSelf }];
    const cluster = clusters.find((one) => isExact({ cluster: one, prelude }));
    if (cluster) return { cluster, prelude };
  }
  return { missed };
}

/**
 * Rates how likely a server is to own a ballot that the search adds. The score rises with the
 * server's decided cells, and falls with its empty cells.
 */
const rateOwner = (server: Address, goals: readonly Goal[]): number =>
  sum(goals, ({ cells }) => Number(cells[server - 1]?.isDecided ?? -2));

/**
 * Returns the wanted cells of each slot, up to the last slot that is used. Each request gets a
 * client of its own, so that none counts as a duplicate.
 */
function listGoals({ columns }: WantedLog, first: number): readonly Goal[] {
  let clerk = CLERK_ADDRESS_BASE + FORMER_CLERKS.first;
  const used = columns.slice(0, 1 + columns.findLastIndex((cells) => cells.some(Boolean)));
  return used.map((cells, column) => {
    const values = new Map<string, string>();
    for (const label of new Set(cells.flatMap((cell) => cell?.label ?? []))) {
      const request = parseRequest(label);
      if (request) values.set(label, encodeOperation({ ...request, clerk: clerk++, id: 1 }));
    }
    return { slot: first + column, cells, toValue: (label) => values.get(label) ?? label };
  });
}

/**
 * Converts the driver's events to scenario steps. Returns null if a scenario file cannot hold them.
 */
function toPrelude({ history }: Driver): readonly Step[] | null {
  if (history.length > MAX_PRELUDE_STEPS) return null;
  const steps = history.map(({ event, before }) => eventToStep(event, before));
  return steps.every((step) => typeof step !== 'string') ? steps : null;
}
