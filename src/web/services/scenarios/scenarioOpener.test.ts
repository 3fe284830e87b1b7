import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { SlowPatternError } from '#coursework/lab-checker/lines/slowPattern';
import { directChecker } from '#testing/web/screens/directChecker.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { setLinkPatterns } from '../trace/savedPatterns.ts';
import { getShownRunIndex, getSourceLine } from '../trace/traceState.ts';

const [right, wrong] = ['right', 'wrong'].map((name) =>
  readFileSync(`public/foreign/${name}.jsonl`, 'utf8'),
);

afterEach(() => setLinkPatterns(null));

async function open(texts, { address = '', ...options } = {}) {
  const { session, state } = await openTestPage(address, options);
  await session.scenarios.openFiles(texts.map((text, i) => new File([text], `${i}.log`)));
  return { shown: session.imported.getState(), problem: state().problem };
}

function stubStorage(entries) {
  const saved = new Map(Object.entries(entries));
  vi.stubGlobal('localStorage', {
    getItem: (key) => saved.get(key),
    setItem: (key, value) => saved.set(key, value),
  });
  return saved;
}

test('a log of more than 5 MiB is read to its end', { tags: ['slow'] }, async () => {
  const noise = `${'é, and nothing of Paxos '.repeat(40)}\n`.repeat(6_000);
  const { shown } = await open([noise + wrong]);
  expect(shown.log.verdict.runs[0].violations[0].line).toBe(6_050);
  expect(getSourceLine(shown, 6_050)).toBe(wrong.split('\n')[49]);
});

test('any other oversized file is rejected', { tags: ['slow'] }, async () => {
  const call = '{"client":"a","op":"get","key":"k","result":null,"call":1,"return":2}\n';
  for (const text of [call.repeat(80_000), `{"script":[${'{},'.repeat(2_000_000)}{}]}`]) {
    const { shown, problem } = await open([text]);
    expect([shown, problem?.reason]).toEqual([null, 'expected at most 5 MiB']);
  }
});

test('a trace opens on the run with a violation', { tags: ['slow'] }, async () => {
  expect(getShownRunIndex((await open([right + wrong + right])).shown, false)).toBe(1);
});

test('without a violation, a trace opens on the first failed test', () => {
  const findings = {
    violations: [],
    possibleViolations: [],
    leads: [],
    validity: { status: 'unchecked' },
  };
  const ok = { ...findings, verdict: 'ok', testResult: 'passed' };
  const failed = { ...ok, testResult: 'failed' };
  const runs = [ok, { ...ok, verdict: 'inconclusive', possibleViolations: [{}] }, failed, failed];
  const checked = runs.map(() => ({ checkResult: { notes: ['a note'] } }));
  const shown = { log: { verdict: { runs }, runs: checked }, chosenRun: null };
  expect([getShownRunIndex(shown, false), getShownRunIndex(shown, true)]).toEqual([2, 2]);
});

test.each([
  ['history', '{:type :invoke, :process 0, :f :read, :value nil}\n'],
  ['history', '12:00 {"client":"C1","op":"get","key":"x","result":null,"call":0,"return":1}'],
  ['trace', '{"peer":0,"kind":"decide","value":{"script":"x"}}'],
  ['trace', Buffer.from(`${wrong}debug: caf\xe9\n`, 'latin1')],
  ['patterns', 'two lines\nof text'],
])('file %# opens as a %s', async (type, text) => {
  expect((await open([text])).shown.type).toBe(type);
});

test.each([
  ['{"format":"paxoscope/1","kind":1}', 'This scenario cannot be opened'],
  ['State 1: <Initial predicate>\n/\\ msgs = {}\n', 'run TLC with "-dumpTrace json'],
  ['0\t:invoke\t:write\t[3 7]\n', 'use history.edn'],
])('%j is reported: %s', async (text, message) => {
  const { shown, problem } = await open([text]);
  expect(shown).toBeNull();
  expect(`${problem.title} ${problem.reason}`).toContain(message);
});

const GO_LOG = '1 -> 0 PrepareReply {Seq:0 N:5 OK:true}\npeer 1 promised 5\npeer 1 promised 6\n';
const PATTERN = String.raw`promise peer (?<peer>\d) promised (?<ballot>\d)`;

test('a link’s patterns read only a log that nothing else can, and stay with that file', async () => {
  const saved = stubStorage({});
  const address = `lines=${encodeURIComponent(PATTERN)}&view=check`;
  expect((await open([GO_LOG], { address })).shown.patterns).not.toBe(PATTERN);
  expect(saved.size).toBe(0);
  expect((await open([GO_LOG.replace(/.*\n/, '')], { address })).shown).toMatchObject({
    type: 'trace',
    patterns: PATTERN,
  });
  expect([...saved.keys()]).toEqual(['paxoscope.lines:0.log']);
});

test('recent patterns are tried on other files until they are too slow', async () => {
  const saved = stubStorage({ 'paxoscope.lines': PATTERN });
  expect((await open([GO_LOG])).shown.patterns).toBe(PATTERN);
  const run = (name, input, options) =>
    input.candidatePatterns?.length
      ? Promise.reject(new SlowPatternError('(a+)+'))
      : directChecker.run(name, input, options);
  const { shown, problem } = await open([GO_LOG], { checker: { run } });
  expect(shown.type).toBe('trace');
  expect(problem.reason).toContain('(a+)+');
  expect(saved.get('paxoscope.lines')).toBe('');
});
