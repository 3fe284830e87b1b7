import { describe, expect, test } from 'vitest';
import { writeJepsenEdn, writeJepsenJson } from '#engine/export/jepsen/write';
import { checkLinearizability } from '#engine/safety/linearizability/check';
import { createKvRun, HOSTILE_TEXTS } from '#testing/engine/export/runs.testkit';
import { parseEdn } from './edn';
import { parseHistory } from './parseHistory';

test('forms become plain data', () => {
  const text = `; a comment
    [{:a 1, "b" [nil true :k/w sym], :n 5577006791947779411N} #jepsen.history.Op{:x #{1 -2.5}}
     #_{:left "out"} "line
break \\u00e9 \\"q\\""]`;
  expect(parseEdn(text)).toEqual([
    { a: 1, b: [null, true, 'k/w', 'sym'], n: '5577006791947779411' },
    { x: [1, -2.5] },
    'line\nbreak é "q"',
  ]);
});

test('a truncated last form is ignored', () => {
  expect(parseEdn('{:a 1}\n{:a 2}\n{:a "thr')).toEqual([{ a: 1 }, { a: 2 }]);
  expect(() => parseEdn('{:a')).toThrow('it ends too early');
  expect(() => parseEdn('{:a 1}\n}')).toThrow('not EDN: found } (line 2)');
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
