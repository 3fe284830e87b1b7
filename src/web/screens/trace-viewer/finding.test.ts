import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { checkFiles } from '#coursework/lab-checker/checkFiles';
import { getAdvice } from '#coursework/lab-checker/verdict/advice';
import {
  getFinding,
  listMentionedValues,
  listViolations,
} from '#coursework/lab-checker/verdict/finding';
import { renderPhrase } from '#protocols/shared/phrase';
import { toJsonLines } from '#testing/coursework/lab-checker/logLines.testkit';
import { getOpeningDiagram } from './model/openingDiagram.ts';
import { findProofSteps } from './model/proofSteps.ts';
import { createShortNames } from './model/shortNames.ts';
import { filterSteps, indexSteps } from './model/stepFilters.ts';
import { markDifferences } from './model/textDifferences.ts';
import { buildTraceVotes } from './model/traceVotesModel.ts';

const FIXTURES = 'src/coursework/lab-checker/fixtures';
const read = (name: string) => readFileSync(`${FIXTURES}/${name}`, 'utf8');
const check = (text: string) =>
  checkFiles([{ name: '', text }], {}, (_, match) => match()).log?.runs ?? [];

function explain(run, property?: string) {
  const { trace, checkResult } = run;
  const finding = getFinding(checkResult, property);
  const index = indexSteps(trace);
  const names = createShortNames(run);
  const indexes = findProofSteps(run, index, finding);
  const proof = indexes.map((i) => trace.steps[i]);
  const { slot } = finding;
  const steps = filterSteps(index, { type: 'slot', slot })
    .filter((i) => i <= indexes.at(-1))
    .map((i) => trace.steps[i]);
  return {
    finding,
    names,
    lines: proof.map(({ line }) => line),
    diagram: getOpeningDiagram(trace, finding, proof),
    votes: buildTraceVotes(run, names, { slot, steps, proof }, renderPhrase),
  };
}

const CLUSTER = { kind: 'cluster', peers: 3, acceptors: 3 };
const vote = (peer, ballot, value, seq = 0) => ({ kind: 'accepted', peer, seq, ballot, value });
const explainLines = (...lines) => explain(check(toJsonLines([CLUSTER, ...lines]))[0]);

test.each([
  ['struct-values.jsonl', 'Votes', [5, 6, 8, 9, 10, 11]],
  ['forgotten-instance.jsonl', 'Votes', [13, 17, 35]],
  ['dslabs-two-values.log', 'Votes', [9, 11, 15, 23, 25, 27, 31]],
  ['lost-on-decide.jsonl', 'Votes', [4, 6, 7]],
  ['excuse-hides-bug.jsonl', 'Votes', [10, 12]],
  ['later-report.jsonl', 'Votes', [4, 5, 6, 7, 8, 9]],
  ['votes-across-ballots.jsonl', 'Votes', [4, 7, 8]],
  ['prepare-lowers-promise.jsonl', 'Votes', [3, 4, 6]],
  ['acceptor-keeps-old-value.jsonl', 'Votes', [4, 9, 10, 11, 12]],
  ['forget-line.jsonl', 'Votes', [4, 5, 9, 13, 14]],
  ['dslabs-stale-rejection.log', 'Timeline', [24, 26, 29]],
])('%s opens on %s, with the lines %j', (name, diagram, lines) => {
  expect(explain(check(read(name))[0])).toMatchObject({ diagram, lines });
});

describe('a proposer that overrides a chosen value', () => {
  const hello = { ballot: 3, value: 'hello' };
  const promise = (from, reported) => ({
    kind: 'promise',
    peer: from,
    to: 2,
    seq: 0,
    ballot: 5,
    vote: reported,
  });
  const proposal = { kind: 'accept', peer: 2, to: 1, seq: 0, ballot: 5, value: 'goodbye' };

  function explainRound(...lines) {
    const [run] = check(toJsonLines([CLUSTER, vote(0, 3, 'hello'), vote(1, 3, 'hello'), ...lines]));
    const { finding, lines: proof } = explain(run);
    return { proof, cause: getAdvice(run, finding).cause };
  }

  test('is shown the promise that it ignored, also if the log may be incomplete', () => {
    const { proof, cause } = explainRound(promise(2, null), promise(1, hello), proposal);
    expect(proof).toEqual([2, 3, 5, 6]);
    expect(cause).toContain('ignored the vote that S2 reported in its promise (line 5)');
  });

  test('is not blamed for a promise that came after its proposal', () => {
    const { cause } = explainRound(promise(2, null), proposal, promise(1, hello));
    expect(cause).not.toContain('ignored the vote');
  });
});

test('the proof of a lowered report includes the late vote that lowered it', () => {
  const { lines } = explain(check(read('late-vote-lowers-report.jsonl'))[0]);
  expect(lines).toEqual(expect.arrayContaining([9, 12, 13]));
});

test('the votes show every line and value of every sentence about them', { tags: ['slow'] }, () => {
  const explained = readdirSync(FIXTURES)
    .flatMap((name) => check(read(name)))
    .flatMap((run) => run.checkResult.violations.map(({ property }) => explain(run, property)))
    .filter(({ diagram }) => diagram === 'Votes');
  expect(explained.length).toBeGreaterThan(15);
  for (const { finding, names, votes } of explained) {
    const drawn = JSON.stringify(votes);
    const violations = listViolations(finding);
    for (const line of violations.flatMap((it) => [it.line, ...it.because]))
      expect(drawn).toMatch(new RegExp(`line\\s${line}\\b`));
    for (const value of listMentionedValues(violations))
      expect(drawn).toContain(names.value(value).text);
  }
});

test('the votes name the line on which a peer forgot', () => {
  const { votes } = explain(check(read('forget-line.jsonl'))[0]);
  expect(votes.note).toMatch(/S1 forgets its state on line\s9\./);
});

test('harm in another instance is not part of a finding', () => {
  const promise = { kind: 'promise', peer: 0, seq: 6, ballot: 5 };
  const twoValues = [1, 2].flatMap((n) => [0, 1].map((peer) => vote(peer, n, `v${n}`, 12)));
  const [run] = check(toJsonLines([CLUSTER, promise, vote(0, 4, 'x', 6), ...twoValues]));
  expect(getFinding(run.checkResult)).toMatchObject({ slot: 6, harm: undefined });
  expect(getFinding(run.checkResult, 'SD-agreement')).toMatchObject({
    slot: 12,
    rule: { property: 'SD-future' },
  });
});

test('the proof of a broken promise for all slots includes the restart', () => {
  const p1b = (ballot) => ({ kind: 'p1b', peer: 0, ballot, votes: [] });
  expect(explainLines(p1b(5), { kind: 'restart', peer: 0 }, p1b(3)).lines).toEqual([2, 3, 4]);
});

test('decisions without votes open on the log', () => {
  const decide = (peer, value) => ({ kind: 'decide', peer, seq: 0, value });
  expect(explainLines(decide(0, 'a'), decide(1, 'b')).diagram).toBe('Log');
});

test('of many ballots, only those of the proof are drawn', () => {
  const between = Array.from({ length: 50 }, (_, i) => vote(2, i + 2, 'a'));
  const { votes } = explainLines(vote(0, 1, 'a'), vote(1, 1, 'a'), ...between, vote(2, 99, 'b'));
  expect(votes.rows.map(({ label }) => label)).toEqual(['1', '99']);
  expect(votes).toMatchObject({
    chosen: ['a is chosen in ballot 1'],
    note: '50 other ballots are left out.',
  });
});

test('long ballots are numbered in order, and no two values share a name or a colour', () => {
  const values = ['B', 'x'.repeat(40), 'Put(key=k, value=v) 1', 'Put(key=k, value=v) 2'];
  const ballots = [1_730_000_000_009, 999, 1_730_000_000_001, 1_730_000_000_010];
  const lines = values.map((value, i) => vote(i % 3, ballots[i], value));
  const [run] = check(toJsonLines([CLUSTER, ...lines]));
  const names = createShortNames(run);
  expect(run.trace.steps.map(({ ballot }) => names.ballot(ballot))).toEqual([
    '#3',
    '#1',
    '#2',
    '#4',
  ]);
  const chips = values.map(names.value);
  expect(chips.map(({ text }) => text)).toEqual(['B', 'A', 'C', 'D']);
  expect(new Set(chips.map(({ styleIndex }) => styleIndex)).size).toBe(4);
});

test.each([
  ['{Key:k Client:1 Op:Put}', '{Key:j Client:2 Op:Put}', '{Key:[k] Client:[1] Op:Put}'],
  [`${'v'.repeat(500)}1`, `${'v'.repeat(500)}2`, '[…vvvv1]'],
  ['put k one more', 'put k one', 'put k one[ more]'],
])('the key shows where values differ (%#)', (text, other, expected) => {
  const show = (isFull) => markDifferences(text, [other], isFull);
  expect(
    show(false)
      .map((it) => (it.isDifferent ? `[${it.text}]` : it.text))
      .join(''),
  ).toBe(expected);
  expect(
    show(true)
      .map((it) => it.text)
      .join(''),
  ).toBe(text);
});
