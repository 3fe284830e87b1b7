import { describe, expect, test } from 'vitest';
import { checkFiles } from './checkFiles.ts';

// `ok` means that every event was read, and that its value was compared with its type.

const COMPLETE = { kind: 'cluster', peers: 3, complete: true };
const toText = (lines) =>
  lines
    .flat()
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('');
const round = (seq, value, decided = [value, value, value], ballot = 1) => [
  ...[0, 1, 2].map((peer) => ({ peer, kind: 'promise', seq, ballot, vote: null })),
  ...[0, 1, 2].map((peer) => ({ peer, kind: 'accepted', seq, ballot, value })),
  ...decided.map((it, peer) => ({ peer, kind: 'decide', seq, value: it })),
];

function checkTexts(texts, patterns = null) {
  const files = texts.map((text, i) => ({ name: `${i}.log`, text }));
  return checkFiles(files, { patterns }, (_, match) => match()).log.verdict.runs[0];
}
const check = (...lines) => checkTexts([toText([COMPLETE, ...lines])]);

describe.each([7, true, null, [7], { a: 1 }].map((value) => [value, JSON.stringify(value)]))(
  'the value %j and its text',
  (value, text) => {
    test('disagree as two decisions', () => {
      const { verdict, summary, likelyCause } = check(round(0, value, [value, text]));
      expect([verdict, likelyCause.code]).toEqual(['violation', 'value-type']);
      expect(summary).toContain(JSON.stringify(text));
      expect(likelyCause.text).toContain('differ only in type');
    });

    test('disagree in two ballots', () => {
      expect(check(round(0, value, []), round(0, text, [], 2)).violations).toContainEqual(
        expect.objectContaining({ property: 'SD-agreement' }),
      );
    });

    test('are inconclusive if every decision is a string', () => {
      expect(check(round(0, value, [text, text]), round(1, 'fig'))).toMatchObject({
        verdict: 'inconclusive',
        reasons: [{ code: 'value-type', problem: expect.stringContaining('only in type') }],
      });
    });

    test('may win different instances', () => {
      expect(check(round(0, value), round(1, text)).verdict).toBe('ok');
    });
  },
);

test('a log call that stringifies hides no other violation', () => {
  const { verdict, notes } = check(round(0, 7, ['7', '8']));
  expect([verdict, notes]).toEqual(['violation', [expect.stringContaining('only in type')]]);
});

test('a string with quotes of its own is a third value', () => {
  expect(check(round(0, 7), round(1, '7', ['7', '"7"'])).verdict).toBe('violation');
});

describe('a file beside the log', () => {
  const PATTERNS = String.raw`decide ^(?<peer>\d) decided (?<value>.*) in (?<seq>\d)$`;
  const TEXT_LOG = '0 decided 7 in 0\n1 decided 7 in 0\n';
  const DECISION = { peer: 2, kind: 'decide', seq: 0, value: 8 };
  const PRINTS = ['peer 2 has decided on 8\n', '2 -> 0 Settled {Seq:0 V:8}\n'];

  test.each([toText([DECISION]), `${JSON.stringify(DECISION, null, 1)}\n`, ...PRINTS])(
    'that no pattern reads leaves no ok: %j',
    (text) => {
      expect(checkTexts([text, TEXT_LOG], PATTERNS).reasons).toMatchObject([
        { code: 'not-understood' },
      ]);
    },
  );

  test.each(PRINTS)('is ignored only beside a complete trace: %j', (text) => {
    expect(checkTexts([toText([COMPLETE, round(0, 7)]), text]).verdict).toBe('ok');
    expect(checkTexts([toText(round(0, 7)), text]).verdict).toBe('inconclusive');
  });

  test('changes nothing if it is not about Paxos', () => {
    expect(checkTexts(['listening on 8080\n', TEXT_LOG], PATTERNS).verdict).toBe('ok');
  });
});
