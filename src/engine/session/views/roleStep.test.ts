import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { getAt } from '#lib/intMap';
import { describeMessage } from '#protocols/registry/presenters';
import { getProtocol } from '#protocols/registry/protocols';
import { formatBallot } from '#protocols/shared/ballot';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import {
  arbitraryTurn,
  COMMON_USER_VERBS,
  getUserAction,
  pickItem,
  repeatVerb,
} from '#testing/random/randomRun.testkit';
import { foldLines } from '../../../web/panels/inspector/code/foldLines.ts';
import { getRuleRole } from '../../history/branchRecords.ts';
import { getLogCell, getServerData } from '../../snapshot/logCells.ts';
import { getLogProgress } from '../../snapshot/logMarkers.ts';
import { getServerView } from '../../snapshot/serverView.ts';
import { getCaption } from './caption.ts';
import { findRoleServer, getRoleCode, getRoleStep } from './roleStep.ts';
import { getServerRows } from './serverRows.ts';
import { getSubject } from './subject.ts';

// The values beside the code come from the rules' own facts. These checks take them from the
// messages and from the states around the event instead.

const name = (ballot) => (ballot ? formatBallot(ballot) : 'none');
const rank = (text) => (text === 'none' ? -1 : Number(text.replace('.S', '.')));
const getNumbers = (text) => text.replaceAll('−', '-').match(/-?\d+/g).map(Number);
const carries = ({ values }, value) => values.some((one) => one.value === value);

/** Each check returns whether the value is right, or undefined if the states cannot tell. */
function checkComparison({ text, holds }, { was, incoming, sent, line, next, isSingle, isExact }) {
  const [ballot, promised] = text.match(/none|\d[\w.]*/g);
  const hasBallot = [incoming, ...sent].some((message) => name(message?.ballot) === ballot);
  const hasOperands = !isSingle || (hasBallot && promised === name(was.promised));
  if (!isExact) return hasOperands && holds === undefined;
  const sign = /ballot (.) promised/.exec(line.text)[1];
  const order = rank(ballot) - rank(promised);
  const truth = { '>': order > 0, '≥': order >= 0, '=': order === 0 }[sign];
  return (
    hasOperands && text.includes(sign) && holds === truth && (!isSingle || next.hasRun === holds)
  );
}

function checkCount({ text, holds }, { was, is, hasBug, isExact, line, next }) {
  if (text === 'not counted')
    return JSON.stringify(was.commanders) === JSON.stringify(is.commanders) || undefined;
  const [count, needed] = getNumbers(text);
  if (!isExact && holds !== undefined) return false;
  if (hasBug) return undefined;
  if (text.endsWith('but late')) return count >= needed && holds === false && !next.hasRun;
  if (needed !== 2 || (holds !== undefined && holds !== count >= 2)) return false;
  // With three servers, the count is one while it waits, and it was one before it succeeded.
  const tally = count < 2 ? is.activity : was.activity;
  const phase = line.text.includes('promises') ? 1 : 2;
  return tally.phase === phase ? tally.replies.length === 1 && count <= 2 : undefined;
}

const CHECKS = {
  'ballot > promised': checkComparison,
  'ballot ≥ promised': checkComparison,
  'ballot = promised': checkComparison,
  majority: checkCount,
  counted: checkCount,
  'higher ballot'({ text }, { incoming, isExact }) {
    const [higher, lower] = text.match(/none|\d[\w.]*/g);
    return isExact && incoming ? rank(higher) > rank(lower) : undefined;
  },
  'any vote': ({ holds }, { promises }) => promises && holds === promises.some(({ vote }) => vote),
  'adopted vote'({ text, value }, { promises, votes, hasBug }) {
    if (!promises) return hasBug ? undefined : votes.has(`${text} ${value}`);
    const reported = promises.flatMap(({ vote }) => vote ?? []);
    const isHighest = reported.every(({ ballot }) => rank(name(ballot)) <= rank(text));
    return (
      (hasBug || isHighest) &&
      reported.some((vote) => name(vote.ballot) === text && vote.value === value)
    );
  },
  'reported vote'({ text, value }, { sent }) {
    const reports = sent.find(({ category }) => category === 'promise')?.reports;
    return (
      reports &&
      value === reports[0]?.value &&
      text === (reports[0] ? name(reports[0].ballot) : 'no vote')
    );
  },
  rejection: ({ text, holds }, { incoming, from, next }) =>
    incoming?.higherBallot
      ? text === `S${from} has ${name(incoming.higherBallot)}` && holds === next.hasRun
      : undefined,
  ballot: ({ text }, { role, is, sent }) =>
    role === 'acceptor'
      ? text === name(is.promised)
      : sent.some(({ ballot }) => name(ballot) === text),
  value: ({ value }, { is, sent }) =>
    is.decided === value || sent.some((one) => carries(one, value)),
  vote: ({ text, value }, { incoming, sent }) =>
    [incoming, ...sent].some((one) => one && name(one.ballot) === text && carries(one, value)),
  entry({ text, value }, { after, server, sent }) {
    const [slot] = getNumbers(text);
    const cell = getLogCell(after, server, slot);
    return (
      cell.state === 'forgotten' || cell.value === value || sent.some((one) => carries(one, value))
    );
  },
  sender: ({ text }, { server, outcome }) =>
    [server, ...outcome.posted.map(({ wire }) => wire.to)].some((to) => text === `to S${to}`),
  done: ({ text }, { after, server }) =>
    Math.max(...getServerData(after, server).done) >= getNumbers(text)[0],
  'all applied': ({ text }, { after, hasBug }) =>
    hasBug
      ? undefined
      : [1, 2, 3].every((one) => getLogProgress(after, one).applied >= getNumbers(text)[0]),
  min({ text }, { after, server, isExact }) {
    const { done, min } = getServerData(after, server);
    return String(getNumbers(text)) === String(isExact ? [Math.min(...done), 1, min] : done);
  },
  forgotten: ({ text }, { after, server, hasBug }) =>
    hasBug ? undefined : getNumbers(text)[0] === getLogProgress(after, server).firstKept - 1,
};

/** The words of a line, and the message that must have been sent if it is marked. */
const SENDING_LINES = [
  [/reply\(id|is open: reply|resend the reply/, 'reply'],
  [/^start commander|^(re)?send accept\(/, 'accept'],
  [/^(else: )?(re)?send prepare\(/, 'prepare'],
  [/^send (heartbeat|progress)\(/, 'heartbeat'],
];

/** The first line of a handler, and the kind of the message that must have arrived if it is marked. */
const RECEIVING_LINES = [
  [/^on decided\(b/, 'decision'],
  [/^on progress\(b/, 'heartbeat-reply'],
  [/^on reject\(b,/, 'p2b'],
  [/^on my acceptor’s promise/, 'p1a'],
];

/** Marks that depend on what arrived, where one rule serves several handlers. */
function checkHandlers(lines, { outcome, incoming }) {
  const isMarked = (words) => lines.some(({ text, hasRun }) => hasRun && words.test(text));
  for (const [words, kind] of RECEIVING_LINES)
    if (isMarked(words)) expect(outcome.ended?.wire.message.kind, String(words)).toBe(kind);
  if (incoming?.category === 'reject') expect(isMarked(/^on (promise|accepted)\(b,/)).toBe(false);
  if (outcome.ended) expect(isMarked(/^on .* timer/)).toBe(false);
}

function checkValues({ session, state }, subject, votes, checked) {
  const { record } = session;
  const { eventIndex, scenario } = state();
  const { server, seq } = subject;
  const before = record.snapshotAt(eventIndex - 1);
  const { state: after, record: outcome } = record
    .getCurrentRun()
    .run.step(before, record.eventAt(eventIndex));
  const sent = outcome.posted.map(({ wire }) => describeMessage(wire.message));
  for (const { ballot, values } of sent)
    for (const { value } of values) votes.add(`${name(ballot)} ${value}`);
  const instances = getServerData(after, server)?.instances;
  const event = {
    after,
    outcome,
    server,
    sent,
    votes,
    from: outcome.ended?.wire.from,
    incoming: outcome.ended && describeMessage(outcome.ended.wire.message),
    was: getServerView(before, server, seq),
    is: getServerView(after, server, seq),
    promises: instances && getAt(instances, seq)?.proposer?.context.promises,
    hasBug: Boolean(after.world.broken?.length),
    isSingle:
      outcome.explanations.filter(({ rule }) => getRuleRole(rule) === 'acceptor').length === 1,
  };
  for (const { role } of getRoleCode(scenario.cluster)) {
    const { lines, isEarlier, hidesBug } = getRoleStep(subject, role, record, scenario.cluster);
    if (isEarlier) continue;
    for (const { text } of lines.filter(({ hasRun }) => hasRun))
      for (const [words, category] of SENDING_LINES)
        if (words.test(text))
          expect(
            sent.map((one) => one.category),
            text,
          ).toContain(category);
    if (!event.hasBug) checkHandlers(lines, event);
    if (hidesBug) expect(lines.filter(({ value }) => value)).toEqual([]);
    const folded = foldLines(lines, 7, () => 1);
    expect(lines.every((line) => !line.hasRun || folded.includes(line))).toBe(true);
    for (const line of lines.filter(({ value }) => value)) {
      const isExact = !line.isChanged;
      const isRight = CHECKS[line.shows](line.value, {
        ...event,
        role,
        line,
        next: lines[line.index + 1],
        isExact,
      });
      expect(isRight, `${line.text} ${JSON.stringify(line.value)} ${after.world.broken}`).not.toBe(
        false,
      );
      if (isRight) checked.add(line.shows);
    }
  }
}

function checkTable({ session, state }, subject) {
  const { snapshot, eventIndex } = state();
  const before = session.record.snapshotAt(eventIndex - 1);
  for (const { address, promised, accepted, decided, changed } of getServerRows(
    snapshot,
    subject,
    session.record,
  )) {
    const cell = getLogCell(snapshot, address, subject.seq);
    if (cell.state === 'promised') expect(promised).toEqual(cell.ballot);
    if (cell.state === 'accepted')
      expect(accepted).toMatchObject({ ballot: cell.ballot, value: cell.value });
    expect(decided).toBe(cell.state === 'decided' ? cell.value : null);
    const earlier = getLogCell(before, address, subject.seq);
    if (earlier.state !== cell.state && ['accepted', 'decided'].includes(cell.state))
      expect(changed).not.toEqual([]);
    if (getServerData(before, address) === getServerData(snapshot, address))
      expect(changed).toEqual([]);
  }
}

/** An event's own sentence is about the subject's server and slot, and the rule that decided or adopted, or else its own, is among the marked lines. */
function checkSubject({ session, state }, subject) {
  const { eventIndex, narration, scenario, snapshot } = state();
  const caption = getCaption(state(), true);
  const { headline } = session.record.summaryAt(eventIndex);
  if (caption !== narration.headline || !(headline.node <= 3)) return;
  const { rule } =
    session.record
      .recordAt(eventIndex)
      .explanations.find((one) =>
        /^(proposer|leader|commander)\.(decide|adopt|respect)/.test(one.rule),
      ) ?? headline;
  const isRequest = session.record.recordAt(eventIndex).ended?.wire.message.kind === 'request';
  // The listing has this line in the store, which gets the request.
  const listed = rule === 'leader.dropRequest' && isRequest ? 'service.dropRequest' : rule;
  expect(subject, caption).toMatchObject({
    server: headline.node,
    role: getRuleRole(listed),
    describedEvent: eventIndex,
  });
  const instance = /^Instance (\d+):/.exec(caption)?.[1];
  if (instance) expect(subject.seq, caption).toBe(Number(instance));
  const { lines, isEarlier } = getRoleStep(subject, subject.role, session.record, scenario.cluster);
  expect(isEarlier, caption).toBe(false);
  // A bug can remove the line.
  if (!snapshot.world.broken?.length)
    expect(
      lines.some(({ hasRun, rules }) => hasRun && rules.includes(listed)),
      listed,
    ).toBe(true);
}

const TURNS = fc.array(arbitraryTurn([...repeatVerb(8, 'put'), ...COMMON_USER_VERBS], 30), {
  minLength: 10,
  maxLength: 14,
});

async function checkRuns(protocol, numRuns) {
  const checked = new Set();
  await fc.assert(
    fc.property(TURNS, fc.boolean(), fc.nat(), (turns, hasBug, pick) => {
      const sandbox = openTestSandbox({ protocol, clerks: 2 });
      const { session, state, put } = sandbox;
      const votes = new Set();
      if (hasBug)
        session.actions.perform(
          {
            type: 'rules',
            broken: [
              pickItem(
                getProtocol(protocol).bugs.flatMap(({ rules }) => rules),
                pick,
              ).id,
            ],
          },
          '',
        );
      put(0);
      put(1, [3, 2, 1]);
      for (const turn of turns) {
        for (let i = 0; i < turn.rest; i++) session.playback.step();
        const action = turn.verb !== 'put' && getUserAction(state().snapshot.world, turn);
        if (action) session.actions.perform(action, '');
        else put(turn.pick % 2);
      }
      for (let at = 1; at <= state().length; at++) {
        session.playback.seek(at);
        const subject = getSubject(state());
        checkValues(sandbox, subject, votes, checked);
        checkTable(sandbox, subject);
        checkSubject(sandbox, subject);
      }
    }),
    { numRuns, endOnFailure: true },
  );
  expect([...checked]).toEqual(
    expect.arrayContaining(numRuns > 1 ? ['vote', 'majority', 'adopted vote'] : ['vote']),
  );
}

describe.each(['basic', 'multi', 'pmmc'])(
  'in %s, the code’s values, the table and the subject agree',
  (protocol) => {
    test('with one run', { tags: protocol === 'basic' ? [] : ['slow'] }, () =>
      checkRuns(protocol, 1),
    );
    // Each run is long, and a few of them need not reach an adopted vote.
    test('with many runs', { tags: ['slow', 'soak'] }, () => checkRuns(protocol, 30));
  },
);

test.each([
  ['basic', ['acceptor', 'proposer']],
  ['multi', ['acceptor']],
  ['pmmc', ['acceptor', 'commander']],
])('in %s, the last steps of %j are those in the subject’s slot', (protocol, roles) => {
  const { session, state, put, playOut } = openTestSandbox({ protocol });
  put();
  playOut();
  const between = state().eventIndex;
  put();
  playOut();
  const { cluster } = state().scenario;
  const { first } = getProtocol(protocol);
  for (const role of roles)
    for (const asked of [1, 2, 3])
      for (const seq of [first, first + 1]) {
        const subject = {
          ...getSubject(state()),
          server: asked,
          seq,
          describedEvent: null,
        };
        const server = findRoleServer(subject, role, session.record, cluster);
        const { eventIndex, lines } = getRoleStep(
          { ...subject, server },
          role,
          session.record,
          cluster,
        );
        expect(eventIndex <= between).toBe(seq === first);
        expect(lines.some(({ value }) => value?.value)).toBe(true);
        if (role === 'acceptor') expect(server).toBe(asked);
      }
});
