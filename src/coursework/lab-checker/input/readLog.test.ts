import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readLogs } from './readLog.ts';
import { shortenLongValues } from './shortenValues.ts';

function sourceOf(content, { chunkSize = 65_536, ...more } = {}) {
  const bytes = Buffer.from(content);
  async function* read() {
    for (let at = 0; at < bytes.length; at += chunkSize) yield bytes.subarray(at, at + chunkSize);
  }
  return { name: 'a.log', size: bytes.length, read, ...more };
}

const read = async (content, more) => (await readLogs([sourceOf(content, more)]))[0];

function endless(text) {
  const bytes = Buffer.from(text);
  async function* read() {
    for (;;) yield bytes;
  }
  return { name: 'pipe', size: 0, read };
}

// Longer than the first chunk, so that later chunks split characters and line breaks.
const TEXT = '{"peer":0,"kind":"decide","value":"café 甲 😀"}\n'.repeat(2_000);
const utf16 = (text) => Buffer.from(text, 'utf16le');

test.each([
  ['UTF-8', TEXT],
  ['a byte-order mark', `\uFEFF${TEXT}`],
  ['CRLF', TEXT.replaceAll('\n', '\r\n')],
  ['CR', TEXT.replaceAll('\n', '\r')],
  ['UTF-16 with CRLF', utf16(`\uFEFF${TEXT.replaceAll('\n', '\r\n')}`)],
  ['big-endian UTF-16', utf16(`\uFEFF${TEXT}`).swap16()],
  ['colours', TEXT.replaceAll('"kind"', '\x1b[1;34m"kind"\x1b[0m')],
])('%s gives the same text', async (_name, content) => {
  expect(await read(content, { chunkSize: 7 })).toMatchObject({ text: TEXT, undecodableLines: [] });
});

test('UTF-16 without a mark is refused', async () => {
  await expect(read(utf16(TEXT))).rejects.toThrow('without a byte-order mark');
});

test('a bad byte costs one line', async () => {
  expect(await read(Buffer.from('one\ncaf\xe9\nthree', 'latin1'))).toMatchObject({
    text: 'one\n\nthree',
    undecodableLines: [2],
  });
});

test('the unfinished line of a growing file is held back, unless it is a whole object', async () => {
  const growing = (text) => read(text, { isGrowing: true });
  expect(await growing('a\nvalue 12')).toMatchObject({ text: 'a\n', hasPendingLine: true });
  expect(await growing('a\n{"b":1')).toMatchObject({ text: 'a\n', hasPendingLine: true });
  expect(await growing('a\n{"b":1}')).toMatchObject({ text: 'a\n{"b":1}', hasPendingLine: false });
  expect(await growing('a\n')).toMatchObject({ text: 'a\n', hasPendingLine: false });
});

describe('input past a limit is refused', () => {
  test('by its size, without being read', async () => {
    const huge = { name: 'a', size: 2 ** 30 + 1, read: () => expect.unreachable() };
    await expect(readLogs([huge, huge])).rejects.toThrow('at most 2 GiB');
  });

  test.each([
    ['y\n', 'at most 1,000,000 lines'],
    ['\0', 'line 1: expected at most 32 MiB on a line'],
  ])('when %j repeats forever', { tags: ['slow'] }, async (text, message) => {
    await expect(readLogs([endless(text.repeat(65_536))])).rejects.toThrow(message);
  });
});

test('TLC’s printed trace is recognized, with advice', async () => {
  const printed =
    'State 1: <Initial predicate>\n/\\ maxBal = (x :> -1 @@ y :> -1)\n/\\ msgs = {}\n';
  await expect(read(printed)).rejects.toThrow('run TLC with "-dumpTrace json');
});

describe('long values', () => {
  const long = 'é'.repeat(3_000);
  const forms = {
    string: (value) => `12:00 ${JSON.stringify({ kind: 'decide', value })}`,
    vote: (value) => JSON.stringify({ kind: 'promise', vote: { ballot: 1, value } }),
    list: (value) => JSON.stringify({ kind: 'decide', value: [...value] }),
    struct: (value) => `0 -> 1 AcceptArgs {Seq:0 N:1 V:${value}}`,
    bytes: (value) => `0 -> 1 AcceptArgs {V:[${[...Buffer.from(value)].join(' ')}]}`,
  };

  test.each(Object.entries(forms))('in a %s stay equal or different', async (_name, write) => {
    await fc.assert(
      fc.property(fc.nat(long.length - 1), (at) => {
        const changed = `${long.slice(0, at)}x${long.slice(at + 1)}`;
        const [a, b] = [long, changed].map((value) => shortenLongValues(write(value)));
        expect(a.length).toBeLessThan(100);
        expect(a).not.toBe(b);
      }),
      { numRuns: 20 },
    );
  });

  test('do not depend on escapes, key order or the rest of the line', () => {
    const hashIn = (line) => /#(\w{16})/.exec(shortenLongValues(line))[1];
    const spellings = [
      forms.vote(long),
      forms.struct(long),
      forms.string(long.normalize('NFD')),
      forms.string(long).replaceAll('é', '\\u00e9'),
    ];
    expect(new Set(spellings.map(hashIn)).size).toBe(1);
    expect(hashIn(forms.string({ a: long, b: 1 }))).toBe(hashIn(forms.string({ b: 1, a: long })));
  });

  test('leave short values on the same line alone', () => {
    const line = shortenLongValues(JSON.stringify({ note: long, value: 'x'.repeat(1_000) }));
    expect(JSON.parse(line).value).toBe('x'.repeat(1_000));
  });
});
