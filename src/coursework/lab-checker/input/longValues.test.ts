import { describe, expect, test } from 'vitest';
import { checkFiles } from '../checkFiles.ts';
import { readLogs } from './readLog.ts';

const ASCII = String.fromCharCode(...Array.from({ length: 95 }, (_, i) => 32 + i));

function randomText(alphabet: string, length: number, seed: number): string {
  let state = seed;
  return Array.from({ length }, () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return alphabet[Math.floor((state / 2 ** 32) * alphabet.length)];
  }).join('');
}

async function check(content: string | Buffer, patterns: string | null = null) {
  async function* read() {
    yield Buffer.from(content);
  }
  const files = await readLogs([{ name: 'a.log', size: 0, read }]);
  const [run] = checkFiles(files, { patterns }, (_, match) => match()).log.verdict.runs;
  return run.violations[0]?.property ?? run.reasons[0]?.code ?? 'ok';
}

const send = (from: number, message: string) =>
  `[FINEST ] [dslabs.framework.Node] MessageSend(server${from} -> server3, ${message})\n`;
const put = (value: string) => `KVStore.Put(key=k, value=${value})`;
const command = (value: string) => `AMOCommand(command=${put(value)}, address=client1, seq=1)`;
const entry = (slot: number, value: string) =>
  `${slot}=Entry(status=CHOSEN, ballot=Ballot(num=1, address=server1), command=${command(value)})`;

/** Two decisions for one slot, whose values are followed by different text. */
const FORMATS: Record<string, [write: (a: string, b: string) => string, patterns?: string]> = {
  'a DSLabs message': [
    (a, b) =>
      send(1, `Decision(slot=1, command=${command(a)})`) +
      send(2, `Decision(command=${command(b)}, slot=1)`),
  ],
  'a DSLabs log': [
    (a, b) =>
      send(1, `Decision(slot=2, command=${command(a)})`) +
      send(
        2,
        `Heartbeat(log={${[`${a}))`, b, 'foo', `x${a}`].map((it, i) => entry(i + 1, it)).join(', ')}})`,
      ),
  ],
  'a Go struct': [
    (a, b) => `0 -> 2 DecidedArgs {Seq:0 V:${a}}\n1 -> 2 DecidedArgs {Seq:0 V:${b} Me:1 Done:-1}\n`,
  ],
  'a sentence': [
    (a, b) => `0 decided ${a} in 0\n1 decided ${b} in 0\n`,
    String.raw`decide ^(?<peer>\d) decided (?<value>.*) in (?<seq>\d)$`,
  ],
};

describe.each(Object.entries(FORMATS))('a long value in %s', (_name, [write, patterns]) => {
  test.each([
    ['any ASCII', randomText(ASCII, 120_000, 1)],
    ['any ASCII, ending in brackets', `${randomText(ASCII, 5_000, 2)}]))`],
    ['words', `${randomText('abcdef ', 120_000, 3)}a`],
    ['words and punctuation', `${randomText('abcdef ()[]{},=', 5_000, 4)}a`],
    ['a stray bracket', `( ${randomText('abcdef ', 5_000, 5)}a`],
  ])('is compared if it holds %s', async (_shape, value) => {
    const changed = `${value.slice(0, 3_000)}é${value.slice(3_001)}`;
    expect(await check(write(value, value), patterns)).toBe('ok');
    expect(await check(write(value, changed), patterns)).toBe('SD-agreement');
  });
});

test('a log of thousands of entries on one line is read', { tags: ['slow'] }, async () => {
  const entries = Array.from({ length: 1_000 }, (_, i) => entry(i + 1, 'a')).join(', ');
  const text = send(1, `Heartbeat(log={${entries}})`) + send(2, `Decision(slot=1000, command=x)`);
  expect(await check(text)).toBe('SD-agreement');
});

test('a long message whose structure is lost is not guessed at', async () => {
  const broken = `Decision(slot=1, note=${randomText('abc ([', 5_000, 6)}, command=y)`;
  expect(await check(send(1, 'Decision(slot=1, command=x)') + send(2, broken))).toBe(
    'not-understood',
  );
});

test('a message of blanks is not understood', async () => {
  const text = send(1, 'Decision(slot=1, command=x)') + send(2, `${' '.repeat(200_000)}x`);
  expect(await check(text)).toBe('not-understood');
});

test('a decision with an invalid byte is not ok', async () => {
  const decide = (peer: number, value: string) =>
    `{"kind":"decide","peer":${peer},"value":"${value}"}\n`;
  const text = decide(0, 'tea') + decide(1, 'caf\xe9') + decide(2, 'tea');
  expect(await check(Buffer.from(text, 'latin1'))).toBe('not-understood');
});
