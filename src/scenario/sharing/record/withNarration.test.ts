import { expect, test } from 'vitest';
import { getBundledScenarios } from '../../bundledScenarios.testkit';
import { scenario } from '../../cluster.testkit';
import { decodeScenario, type Step } from '../../format';
import { runToVerdict } from '../../verdict';
import { withNarration } from './withNarration';

const steady = { network: { delay: [10, 10] } };
const script = [{ start: { peer: 'S1', seq: 0, value: 'x' } }, { run: 35 }];

test('a caption appears at the last snapshot at or before its time', () => {
  const notes = [
    { at: 20.5, text: 'the last promise' },
    { at: 0, text: 'begin' },
    { at: 19.999, text: 'the prepares' },
    { at: 1000, text: 'the end' },
  ];
  const { scenario: narrated } = withNarration(scenario(script, steady), notes);
  expect(narrated.script).toEqual([
    { verb: 'start', at: 0, arg: { peer: 'S1', seq: 0, value: 'x' } },
    { verb: 'say', arg: { text: 'begin' } },
    { verb: 'run', arg: { events: 2 } },
    { verb: 'say', arg: { text: 'the prepares' } },
    { verb: 'run', arg: { events: 2 } },
    { verb: 'say', arg: { text: 'the last promise' } },
    { verb: 'run', at: 35, arg: { ms: 0 } },
    { verb: 'say', arg: { text: 'the end' } },
  ]);
});

test('the run is unchanged, and more captions can be added', () => {
  const opening = getBundledScenarios('.').load('opening.json');
  const { hash, events } = runToVerdict(opening);
  let narrated = opening;
  for (const at of [500, 0, 2250]) {
    const { text } = withNarration(narrated, [{ at, text: `at ${at}` }]);
    const decoded = decodeScenario(text);
    if (!decoded.ok) throw new Error(decoded.reason);
    narrated = decoded.scenario;
    expect(runToVerdict(narrated)).toMatchObject({ verdict: 'pass', hash, events });
    expect(narrated.title).toBe(opening.title);
  }
  const slides = (script: readonly Step[]) => script.filter(({ verb }) => verb === 'say').length;
  expect(slides(narrated.script)).toBe(slides(opening.script) + 3);
});
