import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkFiles } from '#coursework/lab-checker/checkFiles';
import { filterSteps, getCitedSteps, indexSteps, selectExplainingSteps } from './stepFilters.ts';

test('an explanation shows what the offender received between its two lines', () => {
  const text = readFileSync(
    'src/coursework/lab-checker/fixtures/dslabs-stale-rejection.log',
    'utf8',
  );
  const outcome = checkFiles([{ name: '', text }], {}, (_, match) => match());
  const [{ trace, checkResult }] = outcome.log.runs;
  const [violation] = checkResult.violations;
  const index = indexSteps(trace);
  const visible = filterSteps(index, { type: 'explanation', violation });
  const drawn = selectExplainingSteps(index, visible, getCitedSteps(trace, violation), 5);
  expect(drawn.map((step) => trace.steps[step].line)).toEqual([23, 24, 26, 28, 29]);
});
