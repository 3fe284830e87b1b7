import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FORMS, filesOf, isMessage } from '../../scenarios/foreign/students.testkit';
import { lineNumber } from '../../scenarios/foreign/trace';
import { corrected, type ForeignOpened, type OpenForeign, openForeign } from './foreign';
import { OWN_STRUCTS } from './logLines';
import { openOther } from './otherTexts';

const sample = (name: string) => readFileSync(`public/foreign/${name}.jsonl`, 'utf8');
const open = (text: string) => openForeign([{ name: 'x.jsonl', text }]);

function shown(opened: ForeignOpened): OpenForeign['runs'][number] {
  if (!('foreign' in opened)) throw new Error(JSON.stringify(opened));
  const { runs, shown: place } = opened.foreign;
  return runs[place] as (typeof runs)[number];
}

describe('a foreign trace', () => {
  it('is told from a scenario with a mistake', () => {
    expect(openOther([{ name: '', text: sample('right') }])).toHaveProperty('foreign');
    expect(openOther([{ name: '', text: '{"format":"paxoscope/1","kind":1}' }])).toBeNull();
  });

  it('comes with its judgement', () => {
    expect(shown(open(sample('right'))).judgement.violations).toEqual([]);
    expect(shown(open(sample('wrong'))).judgement.violations[0]?.line).toBe(50);
  });

  it('opens on the run that breaks something', () => {
    const opened = open(sample('right') + sample('wrong'));
    expect('foreign' in opened && opened.foreign.runs).toHaveLength(2);
    expect(shown(opened).judgement.violations[0]?.property).toBe('SD-accept-guard');
  });

  it('is refused with the reason', () => {
    const broken = open('{"time":1e9,"peer":"S1","kind":"shout"}\n');
    expect('problem' in broken && broken.problem.reason).toMatch(
      /^line 1: "kind": expected one of/,
    );
  });

  it('of no known form is opened for patterns, with those that fit its lines', () => {
    const line =
      '[FINEST ] [dslabs.framework.Node] MessageSend(client1 -> pingserver, PingRequest(ping=x))';
    const opened = open(`${line}\n${line}\n`);
    expect(opened).toMatchObject({
      lines: {
        rules: expect.stringContaining('MessageSend'),
        reason: expect.stringContaining('no line tells'),
      },
    });
    expect(open('hello')).toMatchObject({ problem: { title: 'This cannot be opened' } });
  });

  it('is judged again when a person knows better who votes', () => {
    const decided = ['promise', 'accepted'].flatMap((kind) =>
      [1, 2].map((peer) => ({ kind, peer, ballot: 1, value: 'x', vote: null })),
    );
    const lines = [...decided, { kind: 'decide', peer: 3, value: 'x' }];
    const opened = open(lines.map((line) => JSON.stringify(line)).join('\n'));
    expect(shown(opened).trace.voters).toEqual({ acceptors: [1, 2], isSaid: false });
    expect(shown(opened).judgement.violations).toEqual([]);
    if (!('foreign' in opened)) throw new Error();
    const voters = { acceptors: [1, 2, 3, 4, 5], isSaid: true };
    const again = corrected(opened.foreign, { voters, shows: 'all' });
    expect(shown({ foreign: again }).judgement.violations).toMatchObject([
      { property: 'SD-learned-chosen', line: 5 },
    ]);
  });
});

describe.each(Object.entries(FORMS))('a log, %s, is opened as it is', (form, write) => {
  const linesOf = (name: string) =>
    sample(name)
      .trim()
      .split('\n')
      .map((line): Record<string, unknown> => JSON.parse(line))
      .filter(isMessage);
  const opened = (name: string) => {
    const test = [
      '=== RUN   TestBasic',
      ...linesOf(name).map(write),
      '--- PASS: TestBasic',
      'PASS',
    ];
    return shown(openForeign(filesOf(form, test.join('\n'))));
  };

  it('and a wrong acceptor found at its first wrong line', () => {
    const { trace, judgement } = opened('wrong');
    const [first] = judgement.violations;
    const wrong = linesOf('wrong').findIndex(
      ({ time, kind }) => time === 96.677 && kind === 'accepted',
    );
    expect(first?.property).toBe('SD-accept-guard');
    expect(lineNumber(trace, first?.line ?? 0)).toBe(wrong + 2);
  });

  it('and a right one not accused', () => {
    const { judgement } = opened('right');
    expect([judgement.violations, judgement.doubts]).toEqual([[], []]);
  });
});

describe('structs that are printed with %v', () => {
  const fields = 'PrepareReply {Me Seq N Err Na Va}\nAcceptReply {Me Seq N Err V Done}';
  const kept = { ofFile: `${OWN_STRUCTS.rules}\n${fields}`, last: null };
  const log = (vote: string) => [
    {
      name: 'lab.log',
      text: `1 -> 0 *paxos.PrepareReply &{1 4 7  0 }\n1 -> 2 *paxos.AcceptReply &{${vote}}`,
    },
  ];

  it('are read by the fields that a person named, with empty texts and spaces in a value', () => {
    const { trace, judgement } = shown(openForeign(log('1 3 5  two words -1'), kept));
    expect(trace.steps).toMatchObject([{ position: 4 }, { position: 3, value: 'two words' }]);
    expect(judgement.violations).toEqual([]);
  });

  it('show a broken promise, and none where the answer is a no', () => {
    const broken = (vote: string) => shown(openForeign(log(vote), kept)).judgement.violations;
    expect(broken('1 4 5  x -1')).toMatchObject([{ property: 'SD-accept-guard', line: 2 }]);
    expect(broken('1 4 5 Reject x -1')).toEqual([]);
  });

  it('are not understood where fields are missing, though a preset would read them', () => {
    expect(openForeign(log('1 4 5'), kept)).toMatchObject({
      foreign: {
        account: { unread: [{ line: 2, reason: expect.stringContaining('the 6 fields') }] },
      },
    });
  });
});
