import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { testCases } from '#testing/lib/cases.testkit';
import { checkFiles } from './checkFiles.ts';
import {
  check,
  checkRuns,
  FIELDS,
  fixture,
  logged,
  outline,
  rename,
} from './dslabsLogs.testkit.ts';
import { type PlantedBug, runDslabsSolution } from './dslabsSolution.testkit.ts';
import { LINE_RULE_PRESETS } from './lines/lineRulePresets.ts';
import type { RunVerdict } from './verdict/verdict.ts';

const editLines = (text: string, edit: (lines: string[]) => string[]): string =>
  edit(text.split('\n')).join('\n');

const CORRECT = fixture('print-on-its-own-line.log');
const IGNORED_VOTE = fixture('ignored-vote.log');
const CLASS_NAMES = fixture('own-class-names.patterns');

test.each([
  ['ignored-vote.log', 'SD-P2c@11'],
  ['too-few-promises.log', 'SD-quorum-distinct@17'],
  ['own-vote-is-higher.log', 'ok'],
  ['spliced-print.log', 'not-understood', 'line 13 is damaged'],
  ['print-on-its-own-line.log', 'ok'],
  ['no-op-conflict.log', 'SD-agreement@23'],
  ['no-op-in-a-hole.log', 'ok'],
  ['slot-name.log', 'not-understood', '"position"'],
  ['votes-name.log', 'not-understood', '"history"'],
  ['own-names.log', 'not-understood', '"term"', CLASS_NAMES],
  ['own-class-names.log', 'ok', '', CLASS_NAMES],
])('%s is %s', (name, expected, summary = '', patterns = undefined) => {
  const run = check(fixture(name), patterns);
  expect(outline(run)).toBe(expected);
  expect(run.summary).toContain(summary);
  if (expected === 'ok') expect(run.notes).toEqual([]);
});

describe('a leader', () => {
  const cell = (round: number, value: string) =>
    `{1=Cell(ballot=Ballot(round=${round}, owner=server3), status=ACCEPTED, command=KVStore.Put(key=tree, value=${value}))}`;
  /** Before server2 takes over, server3 sends a message. */
  const withMessage = (message: string, receiver = 'server2') =>
    editLines(IGNORED_VOTE, (lines) =>
      lines.toSpliced(
        6,
        0,
        logged('Send', `server3 -> ${receiver}, ${message}`),
        logged('Receive', `server3 -> ${receiver}, ${message}`),
      ),
    );
  const heartbeat = (log: string) => `Heartbeat(ballot=Ballot(round=1, owner=server3), log=${log})`;

  test('may hold a vote that it has only seen in a heartbeat', () => {
    expect(outline(check(withMessage(heartbeat(cell(1, 'elm')))))).toBe('ok');
    expect(outline(check(withMessage(heartbeat(cell(1, 'ash')))))).toBe('SD-P2c@13');
    expect(outline(check(withMessage(heartbeat(cell(1, 'elm')), 'server1')))).toBe('SD-P2c@13');
  });

  test('must count a vote that it has logged', () => {
    const correct = fixture('no-op-in-a-hole.log');
    const accept = correct.split('\n')[5].match(/P2a.*(?=\)$)/)[0];
    const vote = 'server3 -> server1, P2b(ballot=Ballot(round=1, owner=server1), slot=1)';
    const voted = [logged('Receive', `server1 -> server3, ${accept}`), logged('Send', vote)];
    const text = editLines(correct, (lines) => lines.toSpliced(6, 0, ...voted));
    expect(outline(check(text))).toBe('SD-P2c@18');
  });

  test.each([
    [
      'below the finest level',
      IGNORED_VOTE.replace(/.*MessageSend.*\n/g, ''),
      /line 2 has no send/,
    ],
    ['without its header', IGNORED_VOTE.replace(/.*\n/, ''), /header/],
    ['without receipts', IGNORED_VOTE.replace(/.*MessageReceive.*\n/g, ''), /no promise arriving/],
    ['with ignored entries', withMessage(`Gossip(cells=${cell(1, 'elm')})`), /line 7 is not read/],
  ])('is not checked in a log %s, and a note says so', (_, text, cause) => {
    const { violations, notes } = check(text, 'ignore = Gossip');
    expect(violations).toEqual([]);
    expect(notes).toEqual([expect.stringMatching(/reported votes was not checked/)]);
    expect(notes[0]).toMatch(cause);
  });

  test('is not accused if the slot in a promise is not the only one that it covers', () => {
    expect(check(CORRECT.replaceAll('executedUpTo=0', 'slotIn=1')).verdict).toBe('ok');
  });

  test('is checked if the copy of a message prints its map in another order', () => {
    const lines = fixture('no-op-in-a-hole.log').split('\n');
    lines[24] = lines[24].replace(/\{(1=.*), (2=.*)\}/, '{$2, $1}');
    expect(lines[24]).toContain('{2=');
    expect(check(lines.join('\n'))).toMatchObject({ verdict: 'ok', notes: [] });
  });
});

const seeds = fc.nat({ max: 100_000 });
const BUGS: readonly [PlantedBug, string][] = [
  ['ignores-votes', 'SD-P2c'],
  ['small-quorum', 'SD-quorum-distinct'],
  ['stale-report', 'SD-no-invention'],
  ['fills-without-asking', 'SD-agreement'],
];

/** The first logs in which the bug shows. */
function findBuggyLogs(bug: PlantedBug, property: string, count: number): string[] {
  const logs: string[] = [];
  for (let seed = 0; logs.length < count && seed < 1_000; seed++) {
    const text = runDslabsSolution(seed, bug, 150);
    if (check(text).violations.some((it) => it.property === property)) logs.push(text);
  }
  expect(logs).toHaveLength(count);
  return logs;
}

testCases(
  'a correct solution is never accused, and its leaders are checked',
  200,
  async (numRuns) => {
    let checked = 0;
    await fc.assert(
      fc.property(seeds, (seed) => {
        const run = check(runDslabsSolution(seed, undefined, 150));
        expect([...run.violations, ...run.possibleViolations]).toEqual([]);
        expect(run.notes.filter((note) => /highest vote|count replies/.test(note))).toEqual([]);
        expect(run.reasons.filter(({ code }) => code !== 'no-agreement')).toEqual([]);
        if (run.checked.includes('SD-P2c')) checked++;
      }),
      { numRuns },
    );
    expect(checked).toBeGreaterThan(numRuns * 0.9);
  },
);

describe('a print inside a line', () => {
  const prints = fc.tuple(
    fc.constantFrom(
      'server3 state: View(active=false, seen=Ballot(round=1, owner=server1))',
      'Ballot(round=1, owner=server1)',
      'got here',
      'x',
      'leader is server2, slot=4',
      'log {1=oak} [2, 3]',
      'done :)',
    ),
    fc.constantFrom('', '\n'),
  );

  testCases('never gets a correct solution accused', 1_000, async (numRuns) => {
    let named = 0;
    await fc.assert(
      fc.property(seeds, prints, fc.noBias(fc.nat()), (seed, print, place) => {
        const text = runDslabsSolution(seed) + runDslabsSolution(seed + 1, undefined, 20);
        const at = place % text.length;
        const runs = checkRuns(text.slice(0, at) + print.join('') + text.slice(at));
        expect(runs.flatMap(({ violations }) => violations)).toEqual([]);
        const line = text.slice(0, at).split('\n').length;
        if (runs.some(({ summary }) => summary.includes(`line ${line} is damaged`))) named++;
      }),
      { numRuns },
    );
    // The others land in a line's prefix, where they do no harm.
    expect(named).toBeGreaterThan(numRuns * 0.4);
  });

  test.each([
    ['a send', 14, 'oak', 'oa!k'],
    ['a receipt', 15, 'oak', 'oa!k'],
    ['a number', 14, 'slot=1', 'slot=12'],
    ['the word that marks a message', 14, 'MessageSend', 'Messa!geSend'],
  ])('is found in %s', (_, line, before, after) => {
    const text = editLines(CORRECT, (it) => it.with(line - 1, it[line - 1].replace(before, after)));
    expect(check(text).summary).toContain(`line ${line} is damaged`);
  });

  test('is told from a wrong value in a message that was lost', () => {
    const decided = (value: string) =>
      `${CORRECT}${logged('Send', `server2 -> server3, Decision(slot=2, command=KVStore.Put(key=tree, value=${value}))`)}\n`;
    expect(check(decided('e-lm')).summary).toContain('line 25 is damaged');
    expect(outline(check(decided('ash')))).toBe('SD-agreement@25');
  });

  test('cannot be told from a stray bracket in a value, which would be misread too', () => {
    expect(outline(check(CORRECT.replaceAll('oak', ':]')))).toBe('not-understood');
  });

  test('does not merge two tests if it lands in a header', () => {
    const second = fixture('own-vote-is-higher.log').replace('TEST', 'TEgot hereST');
    expect(checkRuns(CORRECT + second).map(outline)).toEqual(['ok', 'ok']);
  });
});

/** Does what the advice says until there is none. The student knows what their messages and fields are. */
function followAdvice(
  text: string,
  kinds: Record<string, string> = {},
  field = 'thing',
): RunVerdict {
  let patterns = '';
  for (let step = 0; step < 6; step++) {
    const run = check(text, patterns);
    const advice = run.reasons[0]?.advice ?? '';
    const names = /^Map the unknown messages \((.*?)\).*"KIND = NAME"/
      .exec(advice)?.[1]
      .split(', ');
    const openPart = /add "([a-z-]+) = NAME"/.exec(advice)?.[1];
    const fieldLines = openPart
      ? [`${openPart} = ${field}`]
      : /^Add "(.*?)"/.exec(advice)?.slice(1);
    const lines = names?.map((name) => `${kinds[name]} = ${name}`) ?? fieldLines;
    if (!lines) return run;
    if (names) for (const name of names) expect(advice).toContain(kinds[name]);
    patterns += `${lines.join('\n')}\n`;
  }
  throw new Error(`The advice does not end:\n${patterns}`);
}

describe('a field with an unknown name', () => {
  testCases(
    'never gets a correct solution accused, and its advice ends well',
    300,
    async (numRuns) => {
      await fc.assert(
        fc.property(seeds, fc.constantFrom(...FIELDS), (seed, [owner, field]) => {
          const original = runDslabsSolution(seed, undefined, 100);
          const text = rename(original, owner, field);
          const { violations, verdict, summary } = check(text);
          expect(violations).toEqual([]);
          if (check(original).verdict !== 'ok') return;
          if (verdict !== 'ok') expect(summary).toContain('"thing"');
          expect(followAdvice(text).verdict).toBe('ok');
        }),
        { numRuns },
      );
    },
  );

  for (const [bug, property] of BUGS)
    testCases(`never hides that a solution ${bug}`, 10, (count) => {
      for (const original of findBuggyLogs(bug, property, count))
        for (const [owner, field] of FIELDS) {
          const text = rename(original, owner, field);
          expect(check(text).verdict, `${owner}.${field}`).not.toBe('ok');
          expect(followAdvice(text).verdict, `${owner}.${field}`).toBe('violation');
        }
    });

  const inGo = (...rows: string[]) => `${rows.join('\n')}\n`;
  const DECIDED = ['0 -> 1 AcceptArgs {Seq:0 N:5 V:x}', '0 -> 1 DecidedArgs {Seq:0 V:x}'];

  test.each([
    [
      'whether a reply is a rejection',
      '"ok = Good"',
      inGo(
        ...DECIDED,
        '1 -> 0 AcceptReply {Seq:0 N:5 Good:true}',
        '1 -> 2 AcceptReply {Seq:0 N:3 Good:false}',
      ),
    ],
    [
      'the vote in a promise',
      '"vote-ballot = Before"',
      inGo(
        ...DECIDED,
        '1 -> 0 AcceptReply {Seq:0 N:5}',
        '1 -> 2 PrepareReply {Seq:0 N:7 Before:5 Held:x}',
      ),
    ],
    [
      'the instance of a promise',
      '"slot = Pos"',
      inGo(
        '0 -> 1 PrepareArgs {Pos:0 N:5}',
        '1 -> 0 PrepareReply {Pos:0 N:5}',
        ...DECIDED,
        '1 -> 0 AcceptReply {Seq:0 N:5}',
        '1 -> 0 PrepareReply {Pos:1 N:2}',
      ),
    ],
    [
      'the votes inside a wrapper',
      '"ballot = at"',
      fixture('no-op-in-a-hole.log').replace(
        /accepted=(\{.*\})/g,
        (_, log) => `accepted=Book(cells=${log.replaceAll('ballot=', 'at=')})`,
      ),
    ],
  ])('is named if it may hold %s', (_, advice, text) => {
    expect(check(text).reasons[0]?.advice).toContain(advice);
    expect(outline(followAdvice(text))).toBe('ok');
  });

  test('can be declared irrelevant', () => {
    const text = inGo('0 -> 1 AcceptArgs {N:5 V:x Try:1}', '0 -> 1 DecidedArgs {V:x}');
    expect(check(text).reasons[0].advice).toContain('"ignore = Try"');
    expect(outline(check(text, 'ignore = Try'))).toBe('ok');
  });
});

describe('the advice', () => {
  const kinds = { Canvass: 'prepare', Pledge: 'promise', Offer: 'accept', Vouch: 'accepted' };

  test.each([
    ['own-names.log', 'ok'],
    ['own-class-names.log', 'ok'],
    ['slot-name.log', 'ok'],
    ['votes-name.log', 'SD-no-invention@25'],
  ])('for %s leads to %s', (name, expected) => {
    const run = followAdvice(fixture(name), kinds, 'position');
    expect([outline(run), run.notes]).toEqual([expected, []]);
  });
});

describe('the user’s patterns', () => {
  const text = fixture('own-class-names.log');

  test.each(['ignore ^server\\d state', 'Canvass {N}', 'decide (?<peer>\\w+) got (?<value>\\w+)'])(
    'add %s to the built-in ones',
    (line) => {
      const run = check(`${text}server3 state\n`, `${CLASS_NAMES}${line}`);
      expect(run).toMatchObject({ verdict: 'ok', events: check(text, CLASS_NAMES).events });
    },
  );

  test('come before the built-in ones', () => {
    expect(check(IGNORED_VOTE, 'ignore value=elm').violations).toEqual([]);
  });

  test('that match nothing do not make a DSLabs log damaged', () => {
    expect(outline(check(CORRECT, 'promise ^(?<peer>\\d+) promised (?<ballot>\\d+)'))).toBe('ok');
  });

  test('that were saved for another program leave a log to the built-in formats', () => {
    const files = [{ name: '', text: '0 -> 1 DecidedArgs {Seq:0 V:x}\npeer 1 has decided\n' }];
    const candidatePatterns = ['promise ^(?<peer>\\d+) promised (?<ballot>\\d+)'];
    expect(checkFiles(files, { candidatePatterns }, (_, match) => match())).toMatchObject({
      patterns: LINE_RULE_PRESETS[1].rules,
      log: { verdict: { verdict: 'ok' } },
    });
  });
});
