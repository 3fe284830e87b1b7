import { expect, test } from 'vitest';
import { decodeScenario } from './decode.ts';

const scenario = (script: string) =>
  `{ "format": "paxoscope/1", "title": "t", "cluster": { "protocol": "basic", "peers": 3 },\n "script": ${script} }`;

test.each([
  [
    '[{ "kill": "S1", "kill": "S2" }]',
    ': not JSON: the key "kill" appears twice (line 2, column 29)',
  ],
  [
    '[{ "run": 1 } // wait\n]',
    ': not JSON: a comment, which JSON does not allow (line 2, column 26)',
  ],
  [
    '[{ "start": { "Peer": "S1", "seq": 0, "value": "a" } }]',
    '/script/0/start: missing "peer": "Peer" is present, but in a different letter case',
  ],
  [
    '[{ "crash": "S1" }]',
    expect.stringContaining('/script/0/crash: unknown verb "crash": did you mean "kill"?'),
  ],
  [
    '[{ "start": { "peer": "S1", "sequ": 0, "seq": 0, "value": "a" } }]',
    '/script/0/start/sequ: unknown key "sequ": did you mean "seq"? Expected peer, seq, value',
  ],
])('a common mistake is rejected with its cause: %s', (script, refusal) => {
  const decoded = decodeScenario(scenario(script));
  expect(decoded.ok ? '' : `${decoded.pointer}: ${decoded.reason}`).toEqual(refusal);
});

test('values with many digits are preserved', () => {
  const start = '{ "start": { "peer": "S1", "seq": 0, "value": 5577006791947779411 } }';
  const decoded = decodeScenario(scenario(`[${start}]`));
  expect(decoded.ok && decoded.scenario.script[0]?.arg).toMatchObject({
    value: '5577006791947779411',
  });
});
