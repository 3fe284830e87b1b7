import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { MAX_FILE_BYTES } from '#engine/scenario/format/limits';
import { parseHistory } from './parseHistory.ts';

const PUT = { client: 'C1', op: 'put', key: 'x', value: 'a', call: 0, return: 1 };
const GET = { client: 'C1', op: 'get', key: 'x', result: 'a', call: 2, return: 3 };
const CAS = {
  client: 'C1',
  op: 'cas',
  key: 'x',
  value: ['a', 'b'],
  result: true,
  call: 4,
  return: 5,
};

const lines = (...objects: unknown[]) => objects.map((it) => JSON.stringify(it)).join('\n');

function reasonOf(text: string): string {
  const read = parseHistory(text);
  return read.ok ? 'none' : read.reason;
}

describe('a history in a file', () => {
  test('has one operation per line', () => {
    expect(parseHistory(lines(PUT, GET, CAS))).toEqual({ ok: true, operations: [PUT, GET, CAS] });
  });

  test('may have logger prefixes, other lines and extra keys', () => {
    const text = `=== RUN\n12:00:01 [C1] ${lines({ Client: 'C1', ...PUT, client: undefined, id: 7 })}\nPASS`;
    expect(parseHistory(text)).toEqual({ ok: true, operations: [PUT] });
  });

  test('may have nanoseconds since 1970', () => {
    const text = lines(PUT).replace(
      '"call":0,"return":1',
      '"call":1709294400004250000,"return":1709294400004250001',
    );
    expect(parseHistory(text)).toEqual({ ok: true, operations: [PUT] });
  });

  test('may have a trailing newline, empty lines and lines from another system', () => {
    const text = `\uFEFF${lines(PUT)}\r\n\r\n${lines(GET)}\r\n`;
    expect(parseHistory(text)).toEqual({ ok: true, operations: [PUT, GET] });
  });

  test('may contain calls that never returned', () => {
    for (const it of [PUT, { ...PUT, op: 'append', result: 'a' }, GET, CAS]) {
      const { result: _, ...call } = { result: null, ...it, return: null };
      const expected = { ok: true, operations: [call] };
      expect(parseHistory(lines(call))).toEqual(expected);
      expect(parseHistory(lines({ ...call, result: null }))).toEqual(expected);
    }
  });

  test('may number clients, keys and values', () => {
    const read = parseHistory(lines({ ...PUT, client: 3, key: 7, value: 1 }));
    expect(read).toEqual({
      ok: true,
      operations: [{ ...PUT, client: '3', key: '7', value: '1' }],
    });
  });

  test('ignores the result of a put and the empty value of a get', () => {
    const read = parseHistory(lines({ ...PUT, result: 'ok' }, { ...GET, value: null }));
    expect(read).toEqual({ ok: true, operations: [PUT, GET] });
  });

  test('may contain the result of an append', () => {
    const append = { ...PUT, op: 'append' };
    const withResult = { ...append, result: '1a' };
    const operations = [withResult, { ...append, result: '12' }];
    expect(parseHistory(lines(withResult, { ...append, result: 12 }))).toEqual({
      ok: true,
      operations,
    });
  });

  test.each([undefined, null, '', true])('treats %j as an append without a result', (result) => {
    const append = { ...PUT, op: 'append' };
    expect(parseHistory(lines({ ...append, result }))).toEqual({ ok: true, operations: [append] });
  });

  test.each([null, ''])('may see a key that was never written as %j', (result) => {
    const get = { ...GET, result };
    const cas = { ...CAS, value: [result, 'b'] };
    expect(parseHistory(lines(get, cas))).toEqual({ ok: true, operations: [get, cas] });
  });

  test('may have a key of any name', () => {
    const put = { ...PUT, key: '__proto__', client: 'constructor' };
    expect(parseHistory(lines(put))).toEqual({ ok: true, operations: [put] });
  });
});

describe('is rejected, with line and reason:', () => {
  test.each<[line: unknown, reason: string]>([
    [[], 'expected an object'],
    [null, 'expected an object'],
    [{ ...PUT, client: undefined }, 'missing "client"'],
    [{ ...PUT, return: undefined }, 'missing "return"'],
    [{ ...PUT, client: {} }, '"client": expected a text, found an object'],
    [{ ...PUT, key: null }, '"key": expected a text, found null'],
    [{ ...PUT, op: 'set' }, '"op": expected "get", "put", "append" or "cas", found "set"'],
    [
      { ...PUT, op: 'toString' },
      '"op": expected "get", "put", "append" or "cas", found "toString"',
    ],
    [{ ...PUT, call: 0.5 }, '"call": expected a whole number, found 0.5'],
    [{ ...PUT, call: 'x' }, '"call": expected a whole number, found "x"'],
    [
      { ...PUT, return: 2 ** 53 },
      '"return": expected a time of at most 40 digits, less than 2^53 from the earliest call, found 9007199254740992',
    ],
    [{ ...PUT, call: 2 }, '"return": 1 lies before "call": 2'],
    [{ ...PUT, value: undefined }, 'missing "value" of a put'],
    [{ ...PUT, op: 'append', value: undefined }, 'missing "value" of an append'],
    [{ ...PUT, value: ['a'] }, '"value": expected a text, found a list'],
    [{ ...PUT, result: {} }, '"result": expected a text, a truth value or null, found an object'],
    [
      { ...PUT, op: 'append', result: ['a'] },
      '"result": expected a text, a truth value or null, found a list',
    ],
    [{ ...GET, result: undefined }, 'missing "result" of a get that returned'],
    [{ ...GET, result: true }, '"result": expected a text or null, found true'],
    [{ ...GET, value: 'a' }, '"value": expected none for a get, found "a"'],
    [{ ...CAS, value: ['a'] }, '"value": expected [expected, new] of a cas, found a list'],
    [{ ...CAS, value: ['a', null] }, '"value": expected [expected, new] of a cas, found a list'],
    [{ ...CAS, value: undefined }, '"value": expected [expected, new] of a cas, found nothing'],
    [{ ...CAS, result: 'true' }, '"result": expected true or false, found "true"'],
  ])('%j', (line, reason) => {
    expect(reasonOf(lines(GET, line))).toBe(`line 2: ${reason}`);
  });

  test('invalid JSON', () => {
    expect(reasonOf(`${lines(PUT)}\n\n{"client":`)).toMatch(/^line 3: not JSON: /);
  });

  test('an empty file, and lines without a call', () => {
    expect(reasonOf('')).toBe('the file is empty');
    expect(reasonOf('PASS\n')).toBe('no line holds a call: expected {"client":…} in it');
  });

  test('a truncated call, because it may have taken effect', () => {
    expect(reasonOf(`${lines(PUT)}\n{"client":"C1","op":"pu`)).toMatch(/^line 2: not JSON: /);
  });

  test('a file over the size limit in bytes', { tags: ['slow'] }, () => {
    expect(reasonOf(' '.repeat(MAX_FILE_BYTES + 1))).toBe('expected at most 5 MiB');
    expect(reasonOf('€'.repeat(MAX_FILE_BYTES / 2))).toBe('expected at most 5 MiB');
    expect(reasonOf(' '.repeat(MAX_FILE_BYTES))).toBe('the file is empty');
  });

  test('anything else, without throwing', { tags: ['slow'] }, async () => {
    const field = fc.oneof(fc.jsonValue(), fc.constantFrom('get', 'put', 'cas', 0, 1, null));
    const keys = Object.fromEntries(Object.keys(CAS).map((key) => [key, field]));
    const line = fc.oneof(
      fc.record(keys, { requiredKeys: [] }).map((it) => JSON.stringify(it)),
      fc.json(),
      fc.string(),
    );
    await fc.assert(
      fc.property(fc.array(line), (texts) => {
        const read = parseHistory(texts.join('\n'));
        if (!read.ok) expect(read.reason).toMatch(/^[^\n]+$/);
      }),
      { numRuns: 2000 },
    );
  });
});
