import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeScenario } from '../format/index.ts';
import { runToVerdict } from '../verdict.ts';
import { REPLICATED_STORE } from './replicatedStore.ts';

const append = (value, id) => `append("k","${value}") ${id}`;
const accept = (peer, seq, value) => ({ asked: { peer, seq, value } });
const store = (peer, value) => ({ kv: { peer, key: 'k', value } });
const sent = (kind, from, seq, atLeast = 1) => ({ sent: { kind, from, seq, atLeast } });
const min = (peer, option) => ({ min: { peer, is: Number(option.at(-1)) } });
const result = (clerk, value) => ({ result: { clerk, value } });
const all = (...conditions) => ({ all: conditions });
const byOption = (options, toCondition) =>
  Object.fromEntries(options.map((option) => [option, toCondition(option)]));

/** For each question of a scenario, what each option predicts for the following slide. */
const PREDICTIONS = {
  'course/05-replicated-log': [
    {
      'k+=b, which replaces k=a': accept('S3', 0, 'k+=b'),
      'k=a followed by k+=b': all(accept('S3', 0, 'k=a'), sent('accept', 'S3', 0, 3)),
      'k=a': accept('S3', 0, 'k=a'),
    },
    {
      'It rejects the prepare': sent('reject', 'S2', 3),
      'It promises 1.S1': { promised: { peer: 'S2', seq: 3, ballot: '1.S1' } },
      'It waits for instance 2 to finish': { not: sent(['promise', 'reject'], 'S2', 3) },
    },
  ],
  'course/05-replicated-log-store': [
    {
      'Proposes it in instance 1': { chosen: { slot: 1, value: append('b', 'C2.1') } },
      'Retries instance 0 in a higher ballot': sent('prepare', 'S2', 0, 3),
      'Tells C2 that it is done': sent('reply', 'S2'),
    },
    byOption(['acb', 'abc', 'ac'], (value) => store('S3', value)),
  ],
  'course/06-holes': [byOption(['ab', 'b', 'ba'], (value) => store('S3', value))],
  'course/06-holes-no-op': [
    {
      'decided, with the no-op': sent('decided', 'S3', 0),
      'Nothing until S1 answers': { not: sent(['accept', 'decided'], 'S3', 0) },
      'accept, with the no-op': accept('S3', 0, null),
    },
  ],
  'course/06-holes-recovery': [
    {
      'k+=a': accept('S3', 0, append('a', 'C1.1')),
      'The no-op': accept('S3', 0, null),
      'None while S1 is down': { not: sent('accept', 'S3', 0) },
    },
  ],
  'course/07-at-most-once': [
    {
      'x, because Paxos chooses a value only once': all(store('S1', 'x'), store('S2', 'x')),
      xx: all(store('S1', 'xx'), store('S2', 'xx')),
      'x on S1 and xx on S2': all(store('S1', 'x'), store('S2', 'xx')),
    },
  ],
  'course/07-at-most-once-twice': [
    {
      'Apply it, because it is chosen': store('S2', 'xx'),
      'Get a no-op chosen there instead': { chosen: { slot: 1, value: null } },
      'Keep it, but do not run it again': all(store('S2', 'x'), {
        executed: { peer: 'S2', is: 1 },
        status: { peer: 'S2', seq: 1, is: 'decided', value: append('x', 'C1.1') },
      }),
    },
  ],
  'course/07-at-most-once-get': [
    {
      Nothing: { not: sent('reply', 'S3') },
      ...byOption(['old', 'new'], (value) => result('C2', value)),
    },
  ],
  'course/08-garbage-collection': [
    {
      'k+=a, which is chosen': accept('S3', 0, append('a', 'C1.1')),
      'The no-op': accept('S3', 0, null),
      'It sends none, because S2 rejects the prepare': sent('reject', 'S2', 0),
    },
  ],
  'course/08-how-done-travels': [
    byOption(['Min = 0', 'Min = 1', 'Min = 3'], (option) => min('S1', option)),
  ],
  'course/08-relay-and-crash': [
    byOption(['Min = 2', 'Min = 0', 'Min = 1'], (option) => min('S1', option)),
  ],
};

/** Whether the condition holds at the first slide after this step. */
function holdsAtNextSlide(file, step, condition) {
  const slide = file.script.findIndex((one, i) => i > step && one.say);
  const script = [...file.script.slice(0, slide), { expect: condition }];
  const decoded = decodeScenario(JSON.stringify({ ...file, script }));
  if (!decoded.ok) throw new Error(decoded.reason);
  return runToVerdict(decoded.scenario).verdict === 'pass';
}

test.each(REPLICATED_STORE.lessons.flatMap(({ scenarios }) => scenarios))(
  '%s: the run bears out each answer, and no other option',
  (id) => {
    const file = JSON.parse(readFileSync(`public/scenarios/${id}.json`, 'utf8'));
    const questions = file.script.flatMap(({ ask }, step) => (ask ? [{ ...ask, step }] : []));
    expect(questions).toHaveLength(PREDICTIONS[id]?.length ?? 0);
    for (const [i, { options, answer, step }] of questions.entries()) {
      const correct = options.filter((option) =>
        holdsAtNextSlide(file, step, PREDICTIONS[id][i][option.replaceAll('`', '')]),
      );
      expect(correct).toEqual([options[answer]]);
    }
  },
);
