// Checks the captions that stay on screen for a whole request under *Keep sending*, or for a long
// catch-up, against the run's raw data.

import { range } from 'd3-array';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { getFirstRetainedSlot, getPromises, isLeading } from '#protocols/registry/serverQueries';
import { compareBallots } from '#protocols/shared/ballot';
import { checkClaims } from './verdicts.testkit.ts';

const toAddresses = (names) => names.match(/\d/g).map(Number);
const listUp = ({ world }) =>
  world.nodes.flatMap(({ address, status }) => (status === 'up' ? address : []));
const isUp = (run, server) => listUp(run).includes(server);
const leads = (run, server) => isUp(run, server) && isLeading(run.world.nodes[server - 1].state);
const isLossy = ({ world }) => world.weather.loss > 0;

function reachesMajority(run, server) {
  const { cuts, nodes } = run.world;
  const reached = listUp(run).filter(
    (other) => !cuts.some(({ from, to }) => from === server && to === other),
  );
  return isUp(run, server) && 2 * reached.length > nodes.length;
}

const listUnlearned = ({ facts }, server) =>
  range(90).filter((slot) => {
    const { learned } = getSlotFacts(facts, slot);
    return learned.length > 0 && learned.every((one) => one.server !== server);
  });

function holdsUpCollection(run, server) {
  const [lacked = Infinity] = listUnlearned(run, server);
  const isKept = listUp(run).every(
    (one) => getFirstRetainedSlot(run.world.nodes[one - 1].state) <= lacked,
  );
  return !reachesMajority(run, server) && isKept;
}

/**
 * Counts the slots whose accept to the server was lost before the repair, but which were decided
 * only after it. Multi-Paxos sends no decision message, so the server has missed those slots too.
 */
function countLateMisses(run, server, repairedAt) {
  if (run.snapshot.protocol !== 'multi') return 0;
  const lostSlots = run.trace.messages
    .filter(({ to, message }) => to === server && message.kind === 'p2a')
    .filter(
      ({ fate, endEventIndex }) => fate !== 'received' && (endEventIndex ?? Infinity) <= repairedAt,
    )
    .map(({ message }) => message.slot);
  return run.trace.slotEvents.filter(
    ({ kind, isFirst, slot, eventIndex }) =>
      kind === 'decision' && isFirst && eventIndex > repairedAt && lostSlots.includes(slot),
  ).length;
}

/**
 * Whether the server was missing `count` decided slots, or any if there is no count, at a restart
 * or a change of partition. On a lossy network, the moment just before the current event also
 * counts.
 */
const hasMissed = (run, server, count) =>
  run.actions
    .filter(({ event }) => ['restart', 'heal', 'partition'].includes(event.type))
    .concat(isLossy(run) ? run.steps.findLast(({ event }) => event.at < run.world.now) : [])
    .map(
      ({ index }) =>
        listUnlearned(run.record.snapshotAt(index), server).length +
        countLateMisses(run, server, index),
    )
    .some((missed) => (count ? missed === Number(count) : missed > 0));

const wasElected = (run, server) =>
  run.trace.notables.some(
    (one) => one.kind === 'lead' && one.server === server && one.eventIndex > run.last.index,
  );

function hasNotPromisedLeader(run, server) {
  const [[, promised = null] = []] = getPromises(run.world.nodes[server - 1].state);
  return listUp(run).some(
    (one) =>
      leads(run, one) &&
      reachesMajority(run, one) &&
      compareBallots(promised, run.facts.campaigns[one - 1].ballot) < 0,
  );
}

/**
 * The predicates that a caption may state of one or more servers, such as "is down". Each is a
 * regular expression with a check that must hold for every server named.
 */
const SERVER_CLAIMS = [
  ['(?:is|are) down', (run, server) => !isUp(run, server)],
  ['(?:is|are) cut off', (run, server) => isUp(run, server) && !reachesMajority(run, server)],
  [
    'leads(?: and reaches a majority| the majority)?',
    (run, server) => leads(run, server) && reachesMajority(run, server),
  ],
  [
    'still believes that it leads',
    (run, server) => leads(run, server) && !reachesMajority(run, server),
  ],
  ['(?:is|are) holding up garbage collection', holdsUpCollection],
  ['(?:is|are) still behind the others', (run, server) => listUnlearned(run, server).length > 0],
  ['(?:is|are) catching up on the (?:(\\d+) )?\\w+ that (?:it|they) missed', hasMissed],
  ['is elected leader', wasElected],
  ['never promised its ballot and so rejects? its accepts', hasNotPromisedLeader],
];

const CLUSTER_CLAIMS = {
  'all servers are up': (run) => listUp(run).length === run.world.nodes.length,
  'a majority can still decide': (run) => listUp(run).some((one) => reachesMajority(run, one)),
  'the network is partitioned': ({ world }) => world.cuts.length > 0,
  'the network loses messages': isLossy,
  'a request may need several tries': isLossy,
  'try crashing a server or dropping a message': (run) => listUp(run).length > 0,
};

/** Whether `count` servers have applied a slot, and the server no longer holds its votes there. */
function hasFreed(run, slot, server, count) {
  const progress = run.world.nodes.map(({ address }) => getLogProgress(run, address));
  const appliers = progress.filter(({ applied }) => applied >= Number(slot));
  return appliers.length >= count && progress[server - 1].firstKept > Number(slot);
}

const SLOTS = '\\w+ (?:\\d+ (?:to|and) )?(\\d+)';

const CLAIMS = [
  ...[
    `^Every server is done with ${SLOTS}, so S(\\d) has forgotten (?:it|them) and raised its Min$`,
    `^Every server has applied ${SLOTS}, so S(\\d) has cleared (?:it|them) from its log$`,
  ].map((pattern) => [
    new RegExp(pattern),
    (run, slot, server) => hasFreed(run, slot, server, run.world.nodes.length),
  ]),
  [
    new RegExp(`^Enough replicas have applied ${SLOTS}, so S(\\d) has cleared its votes there$`),
    (run, slot, server) => hasFreed(run, slot, server, run.world.nodes.length / 2),
  ],
  ...SERVER_CLAIMS.map(([predicate, holds]) => [
    new RegExp(`^(S\\d(?:(?:, | and )S\\d)*) ${predicate}$`),
    (run, names, count) => toAddresses(names).every((server) => holds(run, server, count)),
  ]),
  ...Object.entries(CLUSTER_CLAIMS).map(([clause, holds]) => [
    new RegExp(`^${clause}$`, 'i'),
    holds,
  ]),
];

/**
 * Splits a caption into clauses, and returns an error message for each clause that is false of the
 * run or that has no check.
 */
export const findFalseLastingClauses = (caption, run) =>
  caption
    .slice(0, -1)
    .replace(/^(S\d) is elected leader and/, '$1 is elected leader, and $1')
    .split(/\. |, (?:and|but) /)
    .flatMap((clause) => checkClaims(clause, CLAIMS, run, 'busy.testkit.ts'));
