import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { parseHistory } from '#coursework/lab-checker/histories/parseHistory';
import { checkImportedTrace } from '#coursework/lab-checker/properties/checkTrace';
import {
  expectSingleTrace,
  importTraceText,
} from '#testing/coursework/lab-checker/logLines.testkit';
import { describeByRuleIds } from '#testing/engine/export/runs.testkit';
import { createRandomLogScenario, LOG_PROTOCOLS } from '#testing/engine/randomLogs.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { checkLinearizability } from '../safety/linearizability/check.ts';
import { createRun } from '../scenario/run.ts';
import { WRITERS } from './writers.ts';

/** A run that begins with a random log, in which a client then reads both keys. */
function record(protocol, seed) {
  const script = ['a', 'b'].map((key) => ({ verb: 'call', arg: { clerk: 'C1', op: 'get', key } }));
  const run = createRun({ ...createRandomLogScenario(protocol, seed), script });
  const steps = [];
  let after = run.initial;
  while (steps.length < 300 && run.next(after)) {
    const event = run.next(after);
    const { state, record: outcome } = run.step(after, event);
    after = state;
    steps.push({ event, outcome, after });
  }
  return { scenario: run.scenario, initial: run.initial, steps };
}

test.each(LOG_PROTOCOLS)(
  'in %s, a run that begins with a log is exported whole, and the checkers accept it',
  (protocol) => {
    let reads = 0;
    for (const seed of range(scaleCount(12))) {
      const run = record(protocol, seed);
      const texts = Object.entries(WRITERS).map(([format, write]) => {
        const { text, told, of } = write(run, describeByRuleIds);
        expect(told, `${format}, seed ${seed}`).toBe(of);
        return [format, text];
      });
      const { itf, 'jepsen-json': history } = Object.fromEntries(texts);
      const judgement = checkImportedTrace(expectSingleTrace(importTraceText(itf)));
      expect.soft(judgement.violations, `seed ${seed}`).toEqual([]);
      const { operations } = parseHistory(history);
      expect(checkLinearizability(operations).verdict, `seed ${seed}`).toBe('linearizable');
      expect(run.steps.at(-1).after.violations).toEqual([]);
      reads += operations.filter(({ op, result }) => op === 'get' && result).length;
    }
    expect(reads).toBeGreaterThan(0);
  },
);
