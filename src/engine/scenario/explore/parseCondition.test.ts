import { expect, test } from 'vitest';
import { applyClusterDefaults } from '../format/clusterSchema';
import { parseCondition } from './parseCondition';

const cluster = applyClusterDefaults({ protocol: 'basic', peers: 3 });

test('means the same as an expectation in a scenario file', () => {
  expect(parseCondition('{"status":{"peer":"S2","seq":0,"is":"decided"}}', cluster)).toEqual({
    condition: { status: { peer: 'S2', seq: 0, is: 'decided' } },
  });
});

test('a single property’s violation can be searched for', () => {
  const condition = { violated: 'SD-agreement' };
  expect(parseCondition(JSON.stringify(condition), cluster)).toEqual({ condition });
});

test.each([
  ['{"status":', '', /not JSON/],
  ['', '', /not JSON/],
  ['{}', '', /at least one/],
  ['{"sattus":{}}', '/sattus', /./],
  ['{"status":{"peer":"S9","seq":0,"is":"decided"}}', '/status/peer', /S9/],
  ['{"status":{"peer":"S1","seq":0,"is":"lost"}}', '/status/is', /"decided", "pending"/],
  ['{"safe":true}],"title":"x","script":[{"expect":{"safe":true}', '', /not JSON/],
  ['{"any":[{"violated":"SD-agreement"}]}', '', /"violated" depends on the path/],
  ['{"not":{"sent":{"kind":"prepare","atLeast":3}}}', '', /"sent" depends on the path/],
])('rejects %s with the location and reason', (text, place, reason) => {
  const read = parseCondition(text, cluster);
  expect(read).toEqual({ place, reason: expect.stringMatching(reason) });
});
