import { describe, expect, test } from 'vitest';
import { writeJepsenEdn, writeJepsenJson } from '#engine/export/jepsen/write';
import { checkLinearizability } from '#engine/safety/linearizability/check';
import { createKvRun, HOSTILE_TEXTS } from '#testing/engine/export/runs.testkit';
import { parseEdn } from './edn.ts';
import { parseHistory } from './parseHistory.ts';

const parseValues = (text) => parseEdn(text).map(({ value }) => value);

test('forms become plain data', () => {
  const text = `; a comment
    [{:a 1, "b" [nil true :k/w sym], :n 5577006791947779411N} #jepsen.history.Op{:x #{1 -2.5}}
     #_{:left "out"} "line
break \\u00e9 \\"q\\""]`;
  expect(parseValues(text)).toEqual([
    { a: 1, b: [null, true, 'k/w', 'sym'], n: '5577006791947779411' },
    { x: [1, -2.5] },
    'line\nbreak é "q"',
  ]);
});

test('a truncated last form is ignored', () => {
  expect(parseValues('{:a 1}\n{:a 2}\n{:a "thr')).toEqual([{ a: 1 }, { a: 2 }]);
  for (const cut of [':error {:type :timeo', ':error {:a {:b 1}, :c "x', ':error {:a 1}, :time 4'])
    expect(parseValues(`{:a 1}\n{:process 1, :type :info, ${cut}`)).toEqual([{ a: 1 }]);
  expect(() => parseEdn('{:a')).toThrow('line 1: not EDN: a bracket is not closed');
  expect(() => parseEdn('{:a 1}\n}')).toThrow('line 2: not EDN: found }');
});

describe('a history is judged whole, or refused', () => {
  const events = [
    { process: 0, type: 'invoke', f: 'write', value: 7 },
    { process: 0, type: 'ok', f: 'write', value: 7 },
    { process: 1, type: 'invoke', f: 'read', value: 0 },
    { process: 1, type: 'ok', f: 'read', value: 8 },
  ];
  const edn = events.map(
    ({ process, type, f, value }) =>
      `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`,
  );
  const json = events.map((event) => JSON.stringify(event));
  function judge(text) {
    const read = parseHistory(text);
    return read.ok ? checkLinearizability(read.operations).verdict : read.reason;
  }

  test.each(['[]', '()'])('inside %s', ([open, close]) => {
    expect(judge(`${open} ; a note\n${edn.join('\n')}${close}\n; the end`)).toBe(
      'not linearizable',
    );
    expect(judge(`${open}${edn[0]}\n${edn[1]}${close}\n${edn[2]}\n${edn[3]}`)).toMatch(
      /^line 3: expected nothing after the closing/,
    );
  });

  test.each([
    ['a missing bracket', edn.with(2, edn[2].slice(0, -1)), /^line 3: .*not closed/],
    ['a stray quote', edn.with(2, edn[2].replace(':read', '"read')), /^line 3: .*no end/],
    ['a missing value', edn.with(3, edn[3].replace('8', '')), /^line 4: .*no value/],
    ['an unknown type', edn.with(3, edn[3].replace('ok', 'yes')), /^line 4: .*type/],
    ['EDN after JSON', [json[0], json[1], edn[2], edn[3]], /^line 3: cannot read this call/],
    [
      'lines after an indented list',
      [JSON.stringify(events.slice(2), null, 1), json[0], json[1]],
      /^line 3: cannot read this call/,
    ],
  ])('with %s', (_, lines, reason) => {
    expect(judge(lines.join('\n'))).toMatch(reason);
  });

  test('with a bracket or a quote added, or a character removed, anywhere before the last event', () => {
    for (const text of [edn.join('\n'), `[${edn.join(' ')}]`])
      for (let at = 0; at < text.lastIndexOf('{'); at++)
        for (const typo of [...'[](){}"', '']) {
          const damaged = text.slice(0, at) + typo + text.slice(typo ? at : at + 1);
          expect(judge(damaged), damaged).not.toBe('linearizable');
        }
  });
});

describe('a history in EDN', () => {
  test('follows Knossos: a failed call had no effect, and an unanswered one may have', () => {
    const text = `[{:type :invoke, :process 1, :f :read, :value nil}
{:type :invoke, :process 101, :f :write, :value 3}
{:type :info, :process :nemesis, :f :start, :value nil}
{:type :fail, :process 101, :f :write, :value 3, :error [:temporarily-unavailable nil]}
{:type :ok, :process 1, :f :read, :value 3}]`;
    const read = parseHistory(text);
    expect(read.ok && checkLinearizability(read.operations).verdict).toBe('not linearizable');
    const unsure = parseHistory(text.replace(':type :fail', ':type :info'));
    expect(unsure.ok && checkLinearizability(unsure.operations).verdict).toBe('linearizable');
  });

  test('exported by Paxoscope equals its JSON export', { tags: ['slow'] }, () => {
    for (const value of ['v', ...HOSTILE_TEXTS]) {
      const run = createKvRun(value, 'multi');
      expect(parseHistory(writeJepsenEdn(run).text)).toEqual(
        parseHistory(writeJepsenJson(run).text),
      );
    }
  });
});
