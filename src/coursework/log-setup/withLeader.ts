/*
 * Plays the steps that lead Multi-Paxos servers to the log that the user typed into *Set up a log*.
 * It follows a plan (a list of ballots in ascending order). Each ballot is one leader's term, in
 * which the ballot's owner is elected, proposes and decides.
 */

import { sort } from 'd3-array';
import { getProtocolOf } from '#protocols/registry/protocols';
import {
  getFirstRetainedSlot,
  getLastExecutedSlot,
  getProposal,
  getSlotState,
  isLeading,
} from '#protocols/registry/serverQueries';
import {
  type Ballot,
  compareBallots,
  isSameBallot,
  maxBallot,
  nextBallot,
} from '#protocols/shared/ballot';
import { NO_OP } from '#protocols/shared/value';
import type { Address } from '#simulator/address';
import type { Driver } from './driver.ts';
import { type Cell, getLabel, matchesCell, type WantedLog } from './log.ts';
import {
  type Goal,
  getDecidedLabel,
  getLabelAt,
  hidesVote,
  listQuorums,
  listUnplacedLabels,
  pickLabel,
  showsVote,
  type Turn,
} from './plans.ts';

const CHECK_TIMER = 'heartbeatCheck';

/**
 * Fires the timeouts of the ballot's owner until it campaigns with this ballot, and returns whether
 * that worked. An owner that is campaigning with a lower ballot is restarted, because only a
 * restart makes it give up that ballot.
 */
function campaign(driver: Driver, ballot: Ballot): boolean {
  const node = ballot.server;
  for (;;) {
    const state = driver.getState(node);
    const own = (state && getProtocolOf(state).getCampaign(state)?.ballot) ?? null;
    if (compareBallots(own, ballot) >= 0) return isSameBallot(own, ballot);
    if (own) driver.reboot(node);
    driver.fire(node, CHECK_TIMER);
    driver.fire(node, CHECK_TIMER);
  }
}

/**
 * Whether the server has decided only the slots that its row of the wanted log shows as decided,
 * and has forgotten nothing.
 */
function knowsNoMore(driver: Driver, goals: readonly Goal[], server: Address): boolean {
  const state = driver.getState(server);
  return (
    state !== null &&
    getFirstRetainedSlot(state) === 1 &&
    goals.every(
      ({ slot, cells }) => cells[server - 1]?.isDecided || !getSlotState(state, slot)?.decided,
    )
  );
}

/** Returns the highest ballot with which a server campaigns or leads. */
const getLastBallot = (driver: Driver): Ballot | null =>
  driver.servers.reduce<Ballot | null>((last, server) => {
    const state = driver.getState(server);
    return maxBallot(last, (state && getProtocolOf(state).getCampaign(state)?.ballot) ?? null);
  }, null);

function getProposedLabel(driver: Driver, server: Address, slot: number): string | null {
  const state = driver.getState(server);
  const proposal = state && getProposal(state, slot);
  return proposal && getLabel(proposal.value);
}

/**
 * Plays one leader's term, in which the ballot's owner is elected, proposes and decides. Returns
 * false if no majority elects the owner in a way that keeps the wanted cells reachable.
 * @param callsSelf whether a leader votes for its own proposals at once, instead of sending itself
 *   messages
 */
export function playTerm(
  driver: Driver,
  goals: readonly Goal[],
  turn: Turn,
  callsSelf: boolean,
): boolean {
  const { ballot, later, isEager } = turn;
  const owner = ballot.server;
  const knows = (server: Address, { slot }: Goal): boolean =>
    driver.getCell(server, slot)?.isDecided === true;
  const isToDecide = (goal: Goal): boolean =>
    goal.cells[owner - 1]?.isDecided === true &&
    (isEager || !later.some(({ server }) => server === owner)) &&
    !knows(owner, goal);
  function countValuesToCome(goal: Goal): number {
    const unplaced = listUnplacedLabels(driver, goal);
    return unplaced.length && new Set([...unplaced, getDecidedLabel(goal) ?? unplaced[0]]).size;
  }
  // A ballot that no cell shows may have left a hidden vote, from which a later one took its value.
  const isAdded = goals.every((goal) => getLabelAt(goal, ballot) === undefined);
  const votesAhead = (cell: Cell | null | undefined): boolean =>
    !cell?.isDecided && hidesVote(cell, ballot);
  const isDue = (goal: Goal): boolean =>
    getLabelAt(goal, ballot) !== undefined ||
    countValuesToCome(goal) > (isEager ? 0 : later.length) ||
    isToDecide(goal) ||
    (isAdded && votesAhead(goal.cells[owner - 1]));
  const due = goals.filter(isDue);
  const labels = goals.map((goal) => pickLabel(driver, goal, ballot) ?? NO_OP);

  function elect(quorum: readonly Address[]): boolean {
    if (!campaign(driver, ballot)) return false;
    for (const to of quorum) driver.deliver('p1a', { to, ballot });
    for (const from of quorum) driver.deliver('p1b', { from, ballot });
    const state = driver.getState(owner);
    if (!state || !isLeading(state) || !knowsNoMore(driver, goals, owner)) return false;
    // A leader fills the slots in order, so it also proposes in slots where no cell is to show the
    // proposal.
    for (const [i, goal] of goals.slice(0, due.at(-1)?.slot ?? 0).entries())
      if (getProposedLabel(driver, owner, goal.slot) === null && !knows(owner, goal)) {
        const value = goal.toValue(labels[i] as string);
        driver.act({ type: 'call', node: owner, request: { type: 'propose', value } });
      }
    return goals.every((goal) => {
      const proposed = getProposedLabel(driver, owner, goal.slot);
      const own = goal.cells[owner - 1];
      const mayVote = (label: string): boolean =>
        showsVote(own, ballot, label) ||
        hidesVote(own, ballot) ||
        (!!own && !own.ballot && later.length > 0);
      if (callsSelf && proposed !== null && !mayVote(proposed)) return false;
      const isFixed = getLabelAt(goal, ballot) !== undefined;
      if (!due.includes(goal) || (proposed === null && !isFixed)) return true;
      return proposed === labels[goal.slot - 1];
    });
  }
  if (!listQuorums(driver, owner, callsSelf).some((quorum) => driver.attempt(() => elect(quorum))))
    return false;

  for (const goal of goals) {
    const { slot, cells } = goal;
    const label = getProposedLabel(driver, owner, slot);
    if (label === null) continue;
    const decides = isToDecide(goal) && label === getDecidedLabel(goal);
    const isWanted = due.includes(goal) || later.length === 0;
    for (const to of driver.servers) {
      const cell = cells[to - 1];
      // A vote that is overwritten later may complete a majority, or keep the next leader from
      // treating the slot as a hole.
      const isCovered = hidesVote(cell, ballot) && (decides || (isEager && cell?.label === label));
      if (!isCovered && !(isWanted && showsVote(cell, ballot, label))) continue;
      driver.deliver('p1a', { to, ballot });
      driver.deliver('p2a', { to, slot, ballot });
    }
  }
  // A heartbeat after each decision lets every follower learn as much as its row shows.
  let announced = 0;
  for (const goal of [null, ...goals]) {
    if (goal && isToDecide(goal)) driver.deliver('p2b', { to: owner, slot: goal.slot, ballot });
    const state = driver.getState(owner);
    const executed = (state && getLastExecutedSlot(state)) ?? 0;
    if (executed > announced) driver.fire(owner, 'heartbeat');
    announced = executed;
  }
  if (isEager || later.length === 0) teachFollowers(driver, goals);
  return true;
}

/**
 * Adds terms for the servers that still lack decisions, once all other cells
 * are right. A follower learns only the slots before its leader's first hole, so a server must lead
 * to learn a later one.
 */
export function playLearningTerms(
  driver: Driver,
  goals: readonly Goal[],
  play: (turn: Turn) => boolean,
): void {
  const listMisses = () =>
    goals.flatMap(({ slot, cells }) =>
      cells.flatMap((cell, i) =>
        matchesCell(driver.getCell(i + 1, slot), cell) ? [] : { cell, server: i + 1 },
      ),
    );
  const misses = listMisses();
  if (!misses.every(({ cell }) => cell?.isDecided)) return;
  // A new leader learns all that its majority knows, so those that are to know least go first.
  const learners = sort(
    new Set(misses.map(({ server }) => server)),
    (server) => goals.filter(({ cells }) => cells[server - 1]?.isDecided).length,
  );
  for (const server of learners) {
    const ballot = nextBallot(server, getLastBallot(driver));
    const helps = (): boolean => {
      if (!play({ ballot, later: [], isEager: true })) return false;
      const left = listMisses();
      return left.length < misses.length && left.every(({ cell }) => cell?.isDecided);
    };
    if (!driver.attempt(helps)) continue;
    playLearningTerms(driver, goals, play);
    return;
  }
}

/**
 * Delivers each heartbeat in flight, from any leader, that makes a follower learn decisions which
 * the wanted log shows for it, and no others.
 */
function teachFollowers(driver: Driver, goals: readonly Goal[]): void {
  for (const { id, from, to } of driver.findMessages('heartbeat').reverse()) {
    const count = (): number =>
      goals.filter(({ slot }) => driver.getCell(to, slot)?.isDecided).length;
    const before = count();
    const hear = (replies: boolean): boolean => {
      driver.act({ type: 'deliver', wire: id });
      const reply =
        replies && driver.findMessages('heartbeat-reply', { from: to, to: from }).at(-1);
      if (reply) driver.act({ type: 'deliver', wire: reply.id });
      driver.deliver('decision', { to });
      return count() > before && knowsNoMore(driver, goals, to) && knowsNoMore(driver, goals, from);
    };
    if (!driver.attempt(() => hear(true))) driver.attempt(() => hear(false));
  }
}

/**
 * Whether the slot's cells imply that a leader skipped the slot, or proposed in it without voting.
 * Neither can happen if the leader calls its own acceptor directly instead of sending it a message.
 */
export const lacksLeadersVote = ({ cells }: Goal): boolean =>
  !cells.some(Boolean) ||
  cells.some((cell) => {
    if (!cell?.ballot) return false;
    const own = cells[cell.ballot.server - 1];
    return !own || (own.ballot !== null && compareBallots(own.ballot, cell.ballot) < 0);
  });

/**
 * Removes the leader state that the typed log does not show. Every running server learns the last
 * ballot, so at most one server leads. That leader is restarted if it is to be replaced, or if it
 * has a proposal that appears in no cell.
 */
export function settleLeader(
  driver: Driver,
  { crashed, successor }: WantedLog,
  goals: readonly Goal[],
): void {
  const ballot = getLastBallot(driver);
  if (!ballot) return;
  const owner = ballot.server;
  for (const to of driver.servers) if (!crashed.includes(to)) driver.deliver('p1a', { to, ballot });
  const hasHiddenProposal = goals.some(({ slot, cells }) => {
    const label = getProposedLabel(driver, owner, slot);
    return label !== null && !cells.some((cell) => cell?.label === label);
  });
  const state = driver.getState(owner);
  const leads = state !== null && isLeading(state);
  if (leads && (hasHiddenProposal || successor)) driver.reboot(owner);
  const goesOn = leads && !hasHiddenProposal && !successor && !crashed.includes(owner);
  if (!goesOn && !isShown(driver, goals, ballot)) forgetLeader(driver, ballot);
}

/** Whether the log shows this ballot, which it does in a cell that is accepted but not decided. */
const isShown = (driver: Driver, goals: readonly Goal[], ballot: Ballot): boolean =>
  goals.some(({ slot }) =>
    driver.servers.some((server) => {
      const cell = driver.getCell(server, slot);
      return cell?.isDecided === false && isSameBallot(cell.ballot, ballot);
    }),
  );

/**
 * Leaves every server without a leader to wait for, so that no caption names the owner of `last`.
 * Each starts an election that nobody hears of, and restarts. All use one round, so that whichever
 * server times out next outbids the others.
 */
function forgetLeader(driver: Driver, last: Ballot): void {
  for (const server of driver.servers) {
    campaign(driver, { round: last.round + 1, server });
    driver.reboot(server);
  }
}
