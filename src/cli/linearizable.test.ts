import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runCliJson } from '#testing/cli/runCli.testkit';

const folder = mkdtempSync(join(tmpdir(), 'histories-'));
afterAll(() => rmSync(folder, { recursive: true }));

function linearizable(...texts) {
  const files = texts.map((text, i) => {
    writeFileSync(join(folder, `${i}.txt`), text);
    return join(folder, `${i}.txt`);
  });
  return runCliJson('linearizable', ...files);
}

const call = (process, f, argument, result = argument, end = 'ok') =>
  `{:process ${process}, :type :invoke, :f :${f}, ${argument}}
{:process ${process}, :type :${end}, :f :${f}, ${result}}\n`;

test('a history in which every call failed says so, with status 0', async () => {
  expect(await linearizable(call(0, 'write', ':value 7', ':value 7', 'fail'))).toMatchObject({
    status: 0,
    lines: [{ operations: 0, message: expect.stringContaining('no call took effect') }],
  });
});

test('numbers, strings, key/value histories and files of other kinds', async () => {
  const putFig = call(0, 'put', ':key "a", :value "fig"');
  const get = (key, value) =>
    call(1, 'get', `:key "${key}", :value nil`, `:key "${key}", ${value}`);
  const cases = [
    [call(0, 'write', ':value 7') + call(1, 'read', ':value nil', ':value 7'), /^linearizable/],
    [call(0, 'write', ':value 7') + call(1, 'read', ':value nil', ':value "7"'), /^not.*a number/],
    [call(0, 'write', ':value "7"') + call(1, 'read', ':value nil', ':value 7'), /^not.*a number/],
    [call(0, 'append', ':value 7') + call(1, 'read', ':value nil', ':value "7"'), /^linearizable/],
    [putFig + get('a', ':value "fig"') + get('b', ':value ""'), /^linearizable/],
    [putFig + get('b', ':value "fig"'), /^not linearizable/],
    ['0\t:invoke\t:write\t[3 7]\n0\t:ok\t:write\t[3 7]\n', /^invalid.*use history\.edn/],
    ['{"peer":0,"kind":"decide","value":"x"}\n', /^invalid.*paxoscope check/],
    ['{"format":"paxoscope/1","script":[]}', /^invalid.*paxoscope scenario/],
  ];
  const { lines } = await linearizable(...cases.map(([text]) => text));
  expect(lines.map(({ verdict, message }) => `${verdict} ${message}`)).toEqual(
    cases.map(([, expected]) => expect.stringMatching(expected)),
  );
});

test('the reason names processes as the file does, and a failed write whose value was read', async () => {
  const write = (value, end) => call(2, 'write', `:value ${value}`, `:value ${value}`, end);
  const failedSwap = call(2, 'cas', ':value [9 60]', ':value [9 60]', 'fail');
  const read = call(1, 'read', ':value nil', ':value 60');
  const cases = [
    [write(50) + write(60, 'fail') + read, true],
    [write(60) + write(50) + write(60, 'fail') + read, true],
    [write(50) + failedSwap + read, true],
    [write(50) + write(70, 'fail') + read, false],
    [write(50) + read + write(60, 'fail'), false],
    [write(60, 'fail') + write(60) + write(50) + read, false],
    [write(60) + write(50) + failedSwap + read, false],
  ];
  const { lines } = await linearizable(...cases.map(([text]) => text));
  for (const { message } of lines) expect(message).toMatch(/^get → 60 by client P1 /);
  expect(
    lines.map(({ message }) => message.includes('P2’s write of "60" is logged as failed')),
  ).toEqual(cases.map(([, isNamed]) => isNamed));
});

test('client ids may be any 64-bit numbers', async () => {
  const history = 'src/coursework/lab-checker/fixtures/history-int64-client.jsonl';
  expect(await runCliJson('linearizable', history)).toMatchObject({
    status: 1,
    lines: [{ verdict: 'not linearizable' }],
  });
});
