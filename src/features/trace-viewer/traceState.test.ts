import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  isNetworkMessage,
  LOG_FORMATTERS,
  toLogFiles,
} from '../../trace-import/studentLogs.testkit';
import { getLineNumberInFile } from '../../trace-import/trace';
import { CUSTOM_STRUCTS_PRESET } from './logLines';
import { openTraceOrHistory } from './openImportedFiles';
import {
  applyTraceCorrection,
  type OpenedTrace,
  type OpenTraceResult,
  openTraceFiles,
} from './traceState';

const sample = (name: string) => readFileSync(`public/foreign/${name}.jsonl`, 'utf8');
const open = (text: string) => openTraceFiles([{ name: 'x.jsonl', text }]);

function shown(opened: OpenTraceResult): OpenedTrace['runs'][number] {
  if (!('imported' in opened)) throw new Error(JSON.stringify(opened));
  const { runs, shown: place } = opened.imported;
  return runs[place] as (typeof runs)[number];
}

describe('an imported trace', () => {
  it('is distinguished from an invalid scenario', () => {
    expect(openTraceOrHistory([{ name: '', text: sample('right') }])).toHaveProperty('imported');
    expect(
      openTraceOrHistory([{ name: '', text: '{"format":"paxoscope/1","kind":1}' }]),
    ).toBeNull();
  });

  it('comes with its check result', () => {
    expect(shown(open(sample('right'))).checkResult.violations).toEqual([]);
    expect(shown(open(sample('wrong'))).checkResult.violations[0]?.line).toBe(50);
  });

  it('opens on the run with a violation', () => {
    const opened = open(sample('right') + sample('wrong'));
    expect('imported' in opened && opened.imported.runs).toHaveLength(2);
    expect(shown(opened).checkResult.violations[0]?.property).toBe('SD-accept-guard');
  });

  it('is rejected with the reason', () => {
    const broken = open('{"time":1e9,"peer":"S1","kind":"shout"}\n');
    expect('problem' in broken && broken.problem.reason).toMatch(
      /^line 1: "kind": expected one of/,
    );
  });

  it('in an unknown format opens the rule editor, with the closest preset', () => {
    const line =
      '[FINEST ] [dslabs.framework.Node] MessageSend(client1 -> pingserver, PingRequest(ping=x))';
    const opened = open(`${line}\n${line}\n`);
    expect(opened).toMatchObject({
      lines: {
        rules: expect.stringContaining('MessageSend'),
        reason: expect.stringContaining('no line is a Paxos event'),
      },
    });
    expect(open('hello')).toMatchObject({ problem: { title: 'This cannot be opened' } });
  });

  it('is rechecked when the user corrects the acceptors', () => {
    const decided = ['promise', 'accepted'].flatMap((kind) =>
      [1, 2].map((peer) => ({ kind, peer, ballot: 1, value: 'x', vote: null })),
    );
    const lines = [...decided, { kind: 'decide', peer: 3, value: 'x' }];
    const opened = open(lines.map((line) => JSON.stringify(line)).join('\n'));
    expect(shown(opened).trace.voters).toEqual({ acceptors: [1, 2], isDeclared: false });
    expect(shown(opened).checkResult.violations).toEqual([]);
    if (!('imported' in opened)) throw new Error();
    const voters = { acceptors: [1, 2, 3, 4, 5], isDeclared: true };
    const again = applyTraceCorrection(opened.imported, { voters, shows: 'all' });
    expect(shown({ imported: again }).checkResult.violations).toMatchObject([
      { property: 'SD-learned-chosen', line: 5 },
    ]);
  });
});

describe.each(Object.entries(LOG_FORMATTERS))('a log, %s, is opened as it is', (form, write) => {
  const linesOf = (name: string) =>
    sample(name)
      .trim()
      .split('\n')
      .map((line): Record<string, unknown> => JSON.parse(line))
      .filter(isNetworkMessage);
  const opened = (name: string) => {
    const test = [
      '=== RUN   TestBasic',
      ...linesOf(name).map(write),
      '--- PASS: TestBasic',
      'PASS',
    ];
    return shown(openTraceFiles(toLogFiles(form, test.join('\n'))));
  };

  it('and an incorrect acceptor is found at its first violating line', () => {
    const { trace, checkResult } = opened('wrong');
    const [first] = checkResult.violations;
    const wrong = linesOf('wrong').findIndex(
      ({ time, kind }) => time === 96.677 && kind === 'accepted',
    );
    expect(first?.property).toBe('SD-accept-guard');
    expect(getLineNumberInFile(trace, first?.line ?? 0)).toBe(wrong + 2);
  });

  it('and a correct one passes', () => {
    const { checkResult } = opened('right');
    expect([checkResult.violations, checkResult.possibleViolations]).toEqual([[], []]);
  });
});

describe('structs that are printed with %v', () => {
  const fields = 'PrepareReply {Me Seq N Err Na Va}\nAcceptReply {Me Seq N Err V Done}';
  const kept = { forFile: `${CUSTOM_STRUCTS_PRESET.rules}\n${fields}`, last: null };
  const log = (vote: string) => [
    {
      name: 'lab.log',
      text: `1 -> 0 *paxos.PrepareReply &{1 4 7  0 }\n1 -> 2 *paxos.AcceptReply &{${vote}}`,
    },
  ];

  it('are parsed with the user’s field names, including empty strings and spaces in a value', () => {
    const { trace, checkResult } = shown(openTraceFiles(log('1 3 5  two words -1'), kept));
    expect(trace.steps).toMatchObject([{ position: 4 }, { position: 3, value: 'two words' }]);
    expect(checkResult.violations).toEqual([]);
  });

  it('show a broken promise, but not if the reply is a rejection', () => {
    const broken = (vote: string) => shown(openTraceFiles(log(vote), kept)).checkResult.violations;
    expect(broken('1 4 5  x -1')).toMatchObject([{ property: 'SD-accept-guard', line: 2 }]);
    expect(broken('1 4 5 Reject x -1')).toEqual([]);
  });

  it('are not parsed if fields are missing, even though a preset would match', () => {
    expect(openTraceFiles(log('1 4 5'), kept)).toMatchObject({
      imported: {
        lineStats: { unread: [{ line: 2, reason: expect.stringContaining('the 6 fields') }] },
      },
    });
  });
});
