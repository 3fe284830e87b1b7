import * as fc from 'fast-check';
import { expect } from 'vitest';
import { testCases } from '#testing/lib/cases.testkit';
import { checkFiles } from '../checkFiles.ts';
import { listPermutations, playGoLab, printGoLog, VALUE_STYLES } from './goLogs.testkit.ts';

const BUGS = [
  'keep-own-value',
  'no-accept-guard',
  'no-prepare-guard',
  'hide-vote',
  'promise-as-vote-ballot',
  'vote-ballot-not-stored',
  'small-vote-quorum',
  'small-quorum',
  'amnesia',
];

const labs = fc.record({
  bugs: fc.subarray(BUGS, { maxLength: 1 }),
  seed: fc.nat({ max: 1_000_000 }),
  instances: fc.integer({ min: 1, max: 3 }),
  values: fc.constantFrom(...VALUE_STYLES),
  decidesWithBallot: fc.boolean(),
  sendsDone: fc.boolean(),
});

/** Which lines reach the log: all, all but every fifth, no decisions, or only the first few. */
const FILTERS = [
  () => true,
  (_, i) => i % 5 !== 0,
  ({ name }) => name !== 'DecidedArgs',
  (_, i) => i < 25,
];

function check(text: string, patterns = '') {
  const outcome = checkFiles([{ name: 'lab.log', text }], { patterns }, (_, match) => match());
  return outcome.log.verdict.runs[0];
}

/** Answers a question as the program's author would, by looking at the struct's declaration. */
function answer({ problem, choices }, messages, getOrder): string {
  const message = messages[Number(/line (\d+)/.exec(problem)[1]) - 1];
  const { name, fields } = message;
  const declared = `${name} {${getOrder(message).join(' ').replace('Done', '_')}}`;
  // Of two orders that read every line alike, only one is offered.
  const labels = {
    Seq: 'Instance',
    N: 'ballot',
    V: 'value',
    Na: 'earlier ballot',
    Va: 'earlier value',
    Reject: 'rejected',
    OK: 'OK',
  };
  const label = Object.entries(labels)
    .flatMap(([field, word]) =>
      field in fields ? `${word} ${fields[field] === '' ? '""' : fields[field]}` : [],
    )
    .join(', ');
  const choice =
    choices.find(({ pattern }) => pattern === declared) ?? choices.find((it) => it.label === label);
  expect(choice, `${declared} answers ${problem}`).toBeDefined();
  return choice.pattern;
}

/** Compares a log with its twin that has field names, and answers any questions on the way. */
function compareWithTwin(messages, getOrder, tally): void {
  const twin = check(printGoLog(messages, getOrder, '%+v'));
  const text = printGoLog(messages, getOrder, '%v');
  const answers = [];
  let run = check(text);
  while (run.reasons[0]?.code === 'field-order') {
    expect(run).toMatchObject({ verdict: 'inconclusive', violations: [], leadingFinding: null });
    answers.push(answer(run.reasons[0], messages, getOrder));
    expect(new Set(answers).size).toBe(answers.length);
    run = check(text, answers.join('\n'));
  }
  expect(run.verdict, text).toBe(twin.verdict);
  tally[twin.verdict]++;
  tally.asked += Math.min(answers.length, 1);
}

const createTally = () => ({ ok: 0, violation: 0, inconclusive: 0, asked: 0 });

function expectEveryOutcome(tally, numRuns: number): void {
  if (numRuns < 30) return;
  expect(Math.min(tally.ok, tally.violation, tally.asked)).toBeGreaterThan(0);
  // Most logs settle their order themselves.
  expect(tally.asked).toBeLessThan((tally.ok + tally.violation + tally.inconclusive) / 2);
}

testCases('a log gets its twin’s verdict in every order of its numbers', 30, async (numRuns) => {
  const tally = createTally();
  await fc.assert(
    fc.property(labs, fc.constantFrom(...FILTERS), (lab, filter) => {
      const messages = playGoLab({ ...lab, sendsDone: false }).filter(filter);
      const hasNumbers = lab.values === 'numbers' || lab.values === 'ints';
      for (const numbers of listPermutations(['Seq', 'N', 'Na', ...(hasNumbers ? ['V'] : [])])) {
        const order = [...new Set([...numbers, 'OK', 'V'])].flatMap((it) =>
          it === 'V' ? ['V', 'Va'] : it,
        );
        const getOrder = ({ fields }) => order.filter((it) => it in fields);
        compareWithTwin(messages, getOrder, tally);
      }
    }),
    { numRuns },
  );
  expectEveryOutcome(tally, numRuns);
});

testCases('it does so too if true in a reply means no', 60, async (numRuns) => {
  const tally = createTally();
  await fc.assert(
    fc.property(labs, fc.constantFrom(...FILTERS), (lab, filter) => {
      const messages = playGoLab(lab).flatMap((message, i) => {
        const { OK, ...fields } = message.fields;
        if (!OK) return message;
        const reply = (Reject) => ({ ...message, fields: { ...fields, Reject } });
        // The independent lab logs no rejections, so some requests arrive twice and are rejected.
        return i % 3 === 0 ? [reply(false), reply(true)] : reply(false);
      });
      compareWithTwin(messages.filter(filter), ({ fields }) => Object.keys(fields), tally);
    }),
    { numRuns },
  );
  if (numRuns >= 30) expect(Math.min(tally.ok, tally.violation)).toBeGreaterThan(0);
});

testCases('it does so too if each struct has an order of its own', 150, async (numRuns) => {
  const tally = createTally();
  const orders = fc.array(fc.nat(), { minLength: 5, maxLength: 5 });
  await fc.assert(
    fc.property(labs, fc.constantFrom(...FILTERS), orders, (lab, filter, picks) => {
      const messages = playGoLab(lab).filter(filter);
      const declared = new Map();
      for (const { name, fields } of messages) {
        if (declared.has(name)) continue;
        const all = listPermutations(Object.keys(fields));
        declared.set(name, all[picks[declared.size] % all.length]);
      }
      compareWithTwin(messages, ({ name }) => declared.get(name), tally);
    }),
    { numRuns },
  );
  expectEveryOutcome(tally, numRuns);
});
