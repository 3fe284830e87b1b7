import { deepStrictEqual, strictEqual } from 'node:assert';
import { expect } from 'vitest';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { formatBallot } from '#protocols/shared/ballot';
import { isLinkCut } from '#simulator/links';
import { getText } from '../../types/marks.ts';
import { getChip } from './columnParts.ts';
import { buildBallotsTimeline, toColumnSource } from './columnTimeline.ts';
import { buildInstanceColumns } from './instanceColumns.ts';

// Checks what the timeline's *Instances* and *Ballots* views must get right in any run, even with
// bugs and lost disks. The checks that run for every marker use `node:assert`, because `expect` is
// many times slower.

const STATUS_MARKS = ['fault', 'repair', 'leader'];
const ANSWER_MARKS = ['promised', 'accepted', 'rejected', 'ignored', 'learned'];

const listLane = (columns, address) =>
  columns.flatMap((column) =>
    column.marks.filter(({ lane }) => lane === address).map((mark) => ({ ...mark, column })),
  );

const listDecidedValues = ({ snapshot }, slot) => [
  ...new Set(getSlotFacts(snapshot.facts, slot).learned.map(({ value }) => value)),
];

/**
 * Checks the values and the order of the markers on each server's lane in the timeline's
 * *Instances* view.
 */
export function checkInstances(source) {
  const { snapshot, trace, eventIndex } = source;
  const { columns, stretches } = buildInstanceColumns(toColumnSource(source), { minEntries: 1000 });
  const events = trace.slotEvents.filter((event) => event.eventIndex <= eventIndex);
  for (const { address } of snapshot.world.nodes) {
    const own = events.filter(
      ({ kind, server }) => server === address && kind !== 'proposal' && kind !== 'ignored',
    );
    checkInstanceLane(source, listLane(columns, address), own);
  }
  const decided = columns.filter(({ key }) => key.startsWith('decided'));
  for (const slot of new Set(events.flatMap((event) => event.slot ?? [])))
    deepStrictEqual(
      decided.filter((column) => column.slot === slot).map(({ heading }) => getText(heading)),
      listDecidedValues(source, slot).map((value) => getChip(source, value).text),
    );
  checkProgress(source, columns);
  checkDisks(source, columns);
  checkCutOff(source, stretches);
}

/**
 * Checks that the markers on a server's lane in the timeline, read from the left, are that server's
 * decisions and changes of status in order.
 */
function checkInstanceLane(source, marks, events) {
  const pending = [...events];
  for (const { kind, label, column } of marks) {
    if (STATUS_MARKS.includes(kind)) {
      const event = pending.shift();
      strictEqual(column.key, `${event.kind} ${event.eventIndex}`, column.name);
    }
    if (kind !== 'decided') continue;
    const squares = label.filter(({ text }) => text !== '…');
    const isAbridged = squares.length < label.length;
    const count = isAbridged ? Number(/on (\d+)/.exec(column.name)[1]) : squares.length;
    const decisions = pending.splice(0, count);
    deepStrictEqual(new Set(decisions.map((one) => one.kind)), new Set(['decision']), column.name);
    const due = decisions.map(
      ({ slot, value }) => `${slot} ${getValueBadge(source.scenario, value).styleIndex}`,
    );
    const undue = squares.filter((one) => !due.includes(`${one.text} ${one.styleIndex}`));
    deepStrictEqual(undue, [], column.name);
    if (column.key.startsWith('decided'))
      strictEqual(getText(column.heading), getChip(source, decisions[0].value).text);
  }
  expect(pending, 'events that are not drawn').toEqual([]);
}

export function checkProgress(source, columns) {
  for (const column of columns.filter(({ name }) => name.includes('in progress')))
    checkProposer(source, column);
}

/**
 * Checks a timeline column that shows a proposal as in progress. Its proposer must be up, and must
 * neither have learned the result nor have stepped down.
 */
function checkProposer(
  { snapshot, trace, eventIndex },
  { name, repliesTo, proposer = repliesTo, slot },
) {
  const { learned } = getSlotFacts(snapshot.facts, slot);
  const latestRole = trace.notables.findLast(
    (mark) =>
      mark.server === proposer &&
      mark.eventIndex <= eventIndex &&
      ['lead', 'stepDown', 'start', 'crash'].includes(mark.kind),
  );
  expect(snapshot.world.nodes[proposer - 1].status, name).toBe('up');
  expect(['stepDown', 'crash'], name).not.toContain(latestRole?.kind);
  expect(
    learned.map(({ server }) => server),
    name,
  ).not.toContain(proposer);
}

function checkDisks({ records }, columns) {
  for (const { name, firstStep, marks } of columns.filter(({ key }) => /^restart/.test(key))) {
    const { node, storage } = records.eventAt(firstStep);
    const { disk } = records.snapshotAt(firstStep - 1).world.nodes[node - 1];
    const isEmpty = storage === 'lost' || !disk;
    expect(name.endsWith('with an empty disk'), name).toBe(isEmpty);
    expect(marks).toMatchObject([{ lane: node, word: isEmpty ? 'disk lost' : 'restarted' }]);
  }
}

/**
 * Checks that, after a partition, exactly the servers that cannot reach a majority are drawn as cut
 * off.
 */
function checkCutOff({ snapshot, trace, records, eventIndex }, stretches) {
  const changes = trace.networkChanges.filter((at) => at <= eventIndex);
  const hasOnlyPartitions = changes.every((at) => /partition|heal/.test(records.eventAt(at).type));
  if (!hasOnlyPartitions) return;
  const { nodes, cuts } = snapshot.world;
  const servers = nodes.map(({ address }) => address);
  const countReachable = (from) => servers.filter((to) => !isLinkCut(cuts, from, to)).length;
  expect(
    stretches.filter(({ kind, to }) => kind === 'cut-off' && to === null).map(({ lane }) => lane),
    'the servers that are cut off',
  ).toEqual(servers.filter((server) => 2 * countReachable(server) <= servers.length));
}

/**
 * Checks the values and the order of the markers on each server's lane in the timeline's *Ballots*
 * view.
 */
export function checkBallots(source, slot) {
  const { columns = [] } = buildBallotsTimeline(source, slot).columns ?? {};
  const { ballots, chosen, learned } = getSlotFacts(source.snapshot.facts, slot);
  const formatVote = ({ ballot, value }) =>
    `${formatBallot(ballot)} ${getChip(source, value).text}`;
  for (const { address } of source.snapshot.world.nodes) {
    const marks = listLane(columns, address);
    checkBallotOrder(source, marks);
    checkPaleReplies(source, marks);
    const votes = ballots.filter(({ acceptors }) => acceptors.includes(address)).map(formatVote);
    const decisions = learned
      .filter(({ server }) => server === address)
      .map(({ value }) => getChip(source, value).text);
    for (const { kind, label, column } of marks) {
      const place = `S${address} in ${column.name}`;
      if (kind === 'accepted')
        expect(votes, place).toContain(`${column.group} ${label.at(-1).text}`);
      if (kind === 'learned') expect(decisions, place).toContain(getText([column.heading[1]]));
    }
  }
  const stars = columns
    .filter(({ footer = [] }) => getText([footer]).startsWith('★'))
    .map(({ group, heading }) => `${group} ${heading[1].at(-1).text}`);
  checkStarOrder(columns);
  expect(new Set(stars), 'the choices').toEqual(new Set(chosen.map(formatVote)));
  checkDisks(source, columns);
}

/**
 * Checks the order of the markers on a server's lane. A marker must say "rejected: saw …" if and
 * only if a marker further to its right shows an earlier event.
 */
function checkBallotOrder({ trace }, marks) {
  const timed = marks.flatMap((mark) => {
    if (STATUS_MARKS.includes(mark.kind)) return { ...mark, at: mark.column.firstStep };
    if (!ANSWER_MARKS.includes(mark.kind)) return [];
    return { ...mark, at: mark.own?.step ?? trace.messages[mark.message.id - 1].endEventIndex };
  });
  for (const [index, { at, lane, label = [], column }] of timed.entries())
    expect(
      getText([label]).startsWith('rejected: saw '),
      `the order on S${lane} at ${column.name}`,
    ).toBe(timed.slice(index + 1).some((other) => other.at < at));
}

/**
 * Checks the position of each column with a star, which marks a chosen value. No phase or fault
 * that began before the deciding vote may be to its right, except the crash of its proposer.
 */
function checkStarOrder(columns) {
  for (const [index, { footer = [], tally, name, proposer }] of columns.entries()) {
    if (!tally || !getText([footer]).startsWith('★')) continue;
    const later = columns
      .slice(index + 1)
      .filter(({ key, marks }) => !(key.startsWith('crash') && marks[0].lane === proposer))
      .filter(
        ({ key, repliesTo, isLate }) =>
          (repliesTo && !isLate) || /^(crash|pause|network)/.test(key),
      );
    for (const { firstStep } of later)
      expect(firstStep, name).toBeGreaterThanOrEqual(tally.steps[tally.majority - 1]);
  }
}

/**
 * Checks each rejection that the timeline draws faded because it arrived too late. Its proposer
 * must not have counted it or given up because of it.
 */
function checkPaleReplies({ trace, records }, marks) {
  for (const { kind, reply, message, column } of marks) {
    if (kind !== 'rejected' || reply !== 'late') continue;
    const { from, endEventIndex } = trace.messages[message.id - 1];
    const answer = trace.messages.find(
      (one) => one.sentEventIndex === endEventIndex && one.to === from,
    );
    const rules = records.recordAt(answer.endEventIndex).explanations.map(({ rule }) => rule);
    expect(rules.join(), column.name).not.toMatch(/Rejection|loseRound|stepDown|preempted/);
  }
}
