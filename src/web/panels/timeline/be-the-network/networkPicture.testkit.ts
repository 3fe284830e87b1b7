/* Checks the picture of *Be the network*, as the page lays it out, against the servers' states and the trace. */

import { deepStrictEqual, ok, strictEqual } from 'node:assert';
import { getMessageFateAt } from '#engine/history/runTrace';
import { getServerView } from '#engine/snapshot/serverView';
import { getAcceptorState } from '#engine/snapshot/singleValue';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { describeMessage } from '#protocols/registry/presenters';
import { compareBallots, formatBallot } from '#protocols/shared/ballot';
import { getText } from '../../../diagrams/timeline/types/marks';

const AGREEMENTS = ['promised', 'accepted'];

const listServers = ({ snapshot }) => snapshot.world.nodes.map(({ address }) => address);
const getMajority = (source) => (listServers(source).length + 1) / 2;

function parseBallot(name) {
  const [round, server] = name.split('.S').map(Number);
  return { round, server };
}

/** What a server has done, from left to right, each with its event. */
function listDeeds({ trace }, columns, server) {
  return columns.flatMap((column, position) =>
    column.marks
      .filter(({ lane }) => lane === server)
      .filter(({ kind }) => [...AGREEMENTS, 'rejected', 'learned'].includes(kind))
      .map((mark) => {
        const step = mark.own?.step ?? trace.messages[mark.request.id - 1].endEventIndex;
        return { ...mark, column, position, step };
      }),
  );
}

/** Promises, votes and decisions are in order. A rejection names its cause, and moves only where it must. */
function checkLane(source, { columns, keyLead }, server) {
  const deeds = listDeeds(source, columns, server);
  const steps = deeds.filter(({ kind }) => kind !== 'rejected').map(({ step }) => step);
  deepStrictEqual(
    steps,
    steps.toSorted((a, b) => a - b),
    `the order on S${server}`,
  );
  const agreements = deeds.filter(({ kind }) => AGREEMENTS.includes(kind));
  for (const rejection of deeds.filter(({ kind }) => kind === 'rejected')) {
    const { column, position, step } = rejection;
    const place = `S${server} in “${column.name}”`;
    const seen = getAcceptorState(source.records.snapshotAt(step), server).promised;
    const misleadsAt = (at) =>
      agreements.some(
        (one) => one.position > at && compareBallots(parseBallot(one.column.group), seen) < 0,
      );
    ok(!misleadsAt(position), `${place} seems to break its promise`);
    if (column.isLate) {
      const origin = columns.findIndex(
        ({ group, phase }) => group === column.group && phase === column.phase,
      );
      const followsFault = columns.slice(origin, position).some((one) => one.isTurningPoint);
      ok(followsFault || misleadsAt(origin), `${place} has left its request's column`);
    }

    const cause = agreements.find((one) => one.column.group === formatBallot(seen));
    const isTooLate = cause.position > position;
    const result = isTooLate ? 'too late:' : 'rejected:';
    ok(getText([rejection.label]).startsWith(`${result} saw ${formatBallot(seen)}`), place);
    if (!isTooLate) continue;
    ok(getText([keyLead]).includes('too late:'), `the key explains ${place}`);
    if (step === source.eventIndex) ok(cause.isEmphasized, `the cause of ${place} is outlined`);
  }
}

/** The messages of a phase that concern one acceptor, with their fates. */
function listExchange({ trace, eventIndex }, { phase, group }, server) {
  const categories = phase === 'prepare' ? ['prepare', 'promise'] : ['accept', 'accepted'];
  return trace.messages
    .filter((one) => one.sentEventIndex <= eventIndex && [one.from, one.to].includes(server))
    .map((one) => ({ ...describeMessage(one.message), fate: getMessageFateAt(one, eventIndex) }))
    .filter(
      ({ category, ballot }) => categories.includes(category) && formatBallot(ballot) === group,
    );
}

/** While its proposer waits in it, a phase asks for more exactly if it can still get its majority. */
function checkTally(source, columns, column) {
  const { snapshot } = source;
  const { phase, group, repliesTo: proposer, name } = column;
  const parts = columns.filter((one) => one.group === group && one.phase === phase);
  const marks = parts.flatMap((one) => one.marks);
  const needs = /needs (\d) more/.exec(getText([column.footer ?? []]));
  const { round } = getServerView(snapshot, proposer, 0);
  const isAtWork =
    round?.phase === (phase === 'prepare' ? 'preparing' : 'accepting') &&
    formatBallot(round.ballot) === group;
  if (!isAtWork) return strictEqual(needs, null, name);

  const ballot = parseBallot(group);
  const votes = getSlotFacts(snapshot.facts, 0).ballots.find(
    (one) => formatBallot(one.ballot) === group,
  );
  const counted = phase === 'prepare' ? round.replies : (votes?.acceptors ?? []);
  const isOnItsWay = (server, category) =>
    listExchange(source, column, server).some(
      (one) => one.category === category && one.fate === 'underWay',
    );
  // Once an acceptor has rejected it, a phase no longer counts on one that is down or whose message is lost.
  const isRejected = marks.some(({ kind }) => kind === 'rejected');
  const isReachable = (server) =>
    isOnItsWay(server, phase) && snapshot.world.nodes[server - 1].status === 'up';
  const mayAgree = (server) =>
    compareBallots(getAcceptorState(snapshot, server).promised, ballot) <= 0 &&
    (!isRejected || isReachable(server));
  const possible = listServers(source).filter(
    (one) =>
      counted.includes(one) || (one !== proposer && isOnItsWay(one, 'promise')) || mayAgree(one),
  );
  const missing = getMajority(source) - counted.length;
  const isOpen = missing > 0 && possible.length >= getMajority(source);
  // An earlier column of the phase may only count what it has.
  if (column !== parts.at(-1) && !needs) return;
  strictEqual(needs ? Number(needs[1]) : null, isOpen ? missing : null, name);
}

/** Two majorities are framed exactly at the click that ends a phase 1 after a lower ballot has chosen. */
function checkFrames(source, { columns, keyLead = [] }) {
  const begun = columns.find(
    ({ phase, firstStep, isLate }) =>
      phase === 'accept' && !isLate && firstStep === source.eventIndex,
  );
  const followsChoice = getSlotFacts(source.snapshot.facts, 0).chosen.some(
    ({ ballot }) => begun && compareBallots(ballot, parseBallot(begun.group)) < 0,
  );
  const [promised, voted] = ['prepare', 'accept'].map((kind) =>
    columns.filter(({ phase }) => phase === kind).flatMap(({ quorum = [] }) => quorum),
  );
  const size = followsChoice ? getMajority(source) : 0;
  deepStrictEqual([promised.length, voted.length], [size, size], 'the frames');
  const sign = keyLead.find(({ text }) => text.startsWith('framed'))?.text ?? '';
  const shared = promised.filter((server) => voted.includes(server)).sort();
  deepStrictEqual(
    sign.match(/S\d/g) ?? [],
    shared.map((server) => `S${server}`),
  );
}

/** Each announcement that has told a server has a mark in its sender's column. */
function checkAnnouncements({ trace }, columns) {
  const told = columns
    .flatMap(({ marks }) => marks)
    .filter((one) => one.kind === 'learned' && one.request);
  for (const { lane, request } of told) {
    const { sentEventIndex, uncounted: isCopy } = trace.messages[request.id - 1];
    if (isCopy) continue;
    const column = columns.find(({ key }) => key === `decided ${sentEventIndex}`);
    ok(
      column.marks.some((mark) => mark.lane === lane),
      `S${lane} in “${column.name}”`,
    );
  }
}

/** The words that a column keeps however narrow it is. */
function checkWords({ trace }, { column, marks, texts }) {
  const heading = getText(texts.filter(({ kind }) => kind === 'heading').map(({ label }) => label));
  if (column.phase) ok(heading.startsWith(column.phase), heading);
  for (const { mark, lines } of marks) {
    const text = getText(lines);
    ok(!/\bno\b(?! reply)/.test(text), text);
    if (mark.kind === 'rejected') ok(/saw \d+\.S\d/.test(text), text);
    if (mark.isReport && !mark.waiting && lines.length > 1) ok(/\d\.S\d|late/.test(text), text);
    if (!mark.waiting?.isReply || lines.length > 1) continue;
    const { from, to } = trace.messages[mark.waiting.id - 1];
    ok(text.endsWith(to < from ? '↑' : '↓'), `the reply from S${from} to S${to} says “${text}”`);
  }
}

export function checkNetworkPicture(source, layout) {
  const model = layout.model.columns;
  for (const server of listServers(source)) checkLane(source, model, server);
  for (const column of model.columns.filter(({ phase }) => phase))
    checkTally(source, model.columns, column);
  checkFrames(source, model);
  checkAnnouncements(source, model.columns);
  for (const placed of layout.columns.columns) checkWords(source, placed);
}
