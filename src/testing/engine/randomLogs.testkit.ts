import { range } from 'd3-array';
import { buildLog } from '#coursework/log-setup/buildLog';
import { createRun } from '#engine/scenario/run';
import { runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import { createLogCluster, createLogScenario } from '#engine/session/sandbox/logRun';
import { getHighestSlot, getLogCell } from '#engine/snapshot/logCells';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { getProtocol } from '#protocols/registry/protocols';
import { formatBallot } from '#protocols/shared/ballot';
import { getLogEntryLabel } from '#protocols/shared/valueLabels';
import { createPicker } from './randomFaults.testkit.ts';

export const LOG_PROTOCOLS = ['basic', 'multi'] as const;
const SLOTS = 8;

/**
 * Builds the grid that a user would type into *Set up a log*, from one text per server such as `A
 * 1.S2 | _ | B!`. A `!` marks a decided cell.
 */
export function typeLog(rows: readonly string[], others = {}) {
  const toCell = (text) => ({ text: text.trim().replace('!', ''), decided: text.includes('!') });
  return { rows: rows.map((row) => row.split('|').map(toCell)), crashed: [], ...others };
}

/**
 * Runs `buildLog` on a typed grid. Returns the steps that lead to that log, or the reason why it
 * cannot be built.
 */
export const build = (protocol, typed) =>
  runGeneratorToEnd(buildLog(typed, createLogCluster(protocol, typed.rows.length)));

/**
 * Returns a scenario that begins with the log in a typed grid. It throws if that log cannot be
 * built.
 */
export function buildScenario(protocol, typed) {
  const built = build(protocol, typed);
  if ('reason' in built) throw new Error(built.reason);
  return createLogScenario(built, typed);
}

/**
 * Returns the grid that a user would type into *Set up a log* to copy the log on screen. It is read
 * from the log's own cells, without any code of the log builder.
 */
export function copyLog(snapshot) {
  const { first } = getProtocol(snapshot.protocol);
  const { nodes } = snapshot.world;
  function copyCell(server, slot) {
    const { state, value, ballot } = getLogCell(snapshot, server, slot);
    const chosen = getSlotFacts(snapshot.facts, slot).chosen[0]?.value;
    const { text } = getLogEntryLabel((state === 'forgotten' ? chosen : value) ?? '');
    if (state === 'accepted') return { text: `${text} ${formatBallot(ballot)}`, decided: false };
    return state === 'decided' || state === 'forgotten'
      ? { text, decided: true }
      : { text: '', decided: false };
  }
  return {
    rows: nodes.map(({ address }) => range(SLOTS).map((i) => copyCell(address, first + i))),
    crashed: nodes.flatMap(({ address, status }) => (status === 'crashed' ? address : [])),
  };
}

const hasRivals = ({ rows }) =>
  range(SLOTS).some(
    (i) => new Set(rows.map((row) => row[i].text.split(' ')[0]).filter(Boolean)).size > 1,
  );

/**
 * Returns the log, as a typed grid, at a random moment of a run with three clients, lost messages,
 * crashes and early timeouts. Seeds alternate between three and five servers. Half of the seeds
 * prefer a moment with rival values in a slot.
 */
export function sampleLog(protocol, seed) {
  const pick = createPicker(protocol, seed);
  const peers = seed % 2 === 0 ? 3 : 5;
  const loss = (10 + pick(35)) / 100;
  const network = { delay: [2, 30], loss, replyLoss: loss / 2, duplicate: 0 };
  const cluster = { ...createLogCluster(protocol, peers), clerks: 3, seed, network };
  const script = range(3).map((clerk) => {
    const calls = range(4).map((i) => ({
      op: pick(['put', 'append', 'append']),
      key: pick(['a', 'b']),
      value: `${clerk}${i}`,
      to: range(peers).map((j) => `S${1 + ((j + clerk) % peers)}`),
    }));
    return { verb: 'workload', arg: { clerk: `C${clerk + 1}`, calls } };
  });
  const run = createRun({ title: '', cluster, script, origin: [] });
  const { first, hasLeader } = getProtocol(protocol);
  const logs = [];
  let snapshot = run.initial;
  for (let i = 0; i < 120 * peers && getHighestSlot(snapshot) < first + SLOTS; i++) {
    if (i % 5 === 0 && getSlotFacts(snapshot.facts, first).ballots.length > 0)
      logs.push(copyLog(snapshot));
    const { nodes, now: at } = snapshot.world;
    const { address: node, status } = pick(nodes);
    const dice = i < script.length ? 1000 : pick(1000);
    let event = run.next(snapshot);
    if (status === 'crashed' && dice < 60) event = { type: 'restart', node, at };
    else if (status === 'up' && dice < 12) event = { type: 'crash', node, at };
    else if (status === 'up' && hasLeader && dice < 120)
      event = { type: 'fire', node, timer: 'heartbeatCheck', at };
    if (!event) break;
    snapshot = run.step(snapshot, event, []).state;
  }
  if (logs.length === 0) return sampleLog(protocol, seed + 100_000);
  const contested = seed % 4 < 2 ? [] : logs.filter(hasRivals);
  return pick(contested.length > 0 ? contested : logs);
}

/**
 * Creates a scenario that begins with a random log. If the protocol has a leader, two seeds in
 * three also name a server that takes over.
 */
export function createRandomLogScenario(protocol, seed) {
  const log = sampleLog(protocol, seed);
  const running = range(1, log.rows.length + 1).filter((one) => !log.crashed.includes(one));
  const takesOver = getProtocol(protocol).hasLeader && seed % 3 > 0 && running.length > 0;
  const typed = { ...log, ...(takesOver && { successor: running[seed % running.length] }) };
  const built = build(protocol, typed);
  return 'reason' in built
    ? createRandomLogScenario(protocol, seed + 100_000)
    : createLogScenario(built, typed);
}

/**
 * Returns a log, as a typed grid, that textbook Paxos allows. It plays random ballots in up to four
 * independent slots, with proposers that are separate from the acceptors, and uses no code of the
 * product. Any server that holds a chosen value may have decided it.
 */
export function sampleTextbookLog(seed) {
  const pick = createPicker('textbook', seed);
  const size = seed % 2 === 0 ? 3 : 5;
  const pickSome = (count) =>
    range(size)
      .map((server) => [pick(1000), server])
      .sort(([a], [b]) => a - b)
      .slice(0, count)
      .map(([, server]) => server);
  const ballots = range(3 * size).filter(() => pick(size) === 0);
  const columns = range(1 + pick(4)).map((slot) => {
    const votes = range(size).map(() => null);
    let chosen = null;
    for (const ballot of ballots.filter(() => pick(3) > 0)) {
      const reports = pickSome((size + 1) / 2).flatMap((server) => votes[server] ?? []);
      const highest = reports.sort((a, b) => b.ballot - a.ballot)[0];
      const value = highest?.value ?? `v${slot}x${ballot}`;
      const voters = pickSome(pick([1, 1, 2, 1 + pick(size)]));
      for (const server of voters) votes[server] = { ballot, value };
      if (voters.length > size / 2) chosen = value;
    }
    return votes.map((vote) => {
      if (!vote) return { text: '', decided: false };
      if (vote.value === chosen && pick(2) === 0) return { text: chosen, decided: true };
      const ballot = `${1 + Math.floor(vote.ballot / size)}.S${1 + (vote.ballot % size)}`;
      return { text: `${vote.value} ${ballot}`, decided: false };
    });
  });
  if (!columns.flat().some(({ text }) => text)) return sampleTextbookLog(seed + 100_000);
  const getCell = (server, slot) => columns[slot]?.[server] ?? { text: '', decided: false };
  return {
    rows: range(size).map((i) => range(SLOTS).map((slot) => getCell(i, slot))),
    crashed: [],
  };
}
