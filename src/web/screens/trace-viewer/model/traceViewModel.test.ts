import { expect, it } from 'vitest';
import { renderPhrase } from '#protocols/shared/phrase';
import { expectSingleTrace, parseLogText } from '#testing/coursework/lab-checker/logLines.testkit';
import { describeTraceStep, getTraceArrows } from './traceViewModel.ts';

function traceOf(...lines: object[]) {
  return expectSingleTrace(parseLogText(lines.map((line) => JSON.stringify(line)).join('\n')));
}

const allArrows = (trace) => getTraceArrows(trace, trace.steps.keys());

const message = (peer: string, to: string, ballot = '1.S1') => {
  return { time: 0, peer, kind: 'prepare', from: 'S1', to, seq: 0, ballot };
};

it('pairs receipts with sends, identical messages in order, and leaves the rest as half arrows', () => {
  const arrows = allArrows(
    traceOf(
      message('S1', 'S2'),
      message('S1', 'S2'),
      message('S1', 'S3'),
      message('S2', 'S2'),
      message('S2', 'S2', '2.S1'),
    ),
  );
  expect(arrows.map(({ sent, received }) => [sent, received])).toEqual([
    [0, 3],
    [1, null],
    [2, null],
    [null, 4],
  ]);
});

it('draws no arrow for a peer’s message to itself', () => {
  expect(allArrows(traceOf(message('S1', 'S1')))).toEqual([]);
});

it('names no receiver if the line does not give one', () => {
  const half = traceOf({ peer: 'S1', kind: 'promise', ballot: 3 });
  expect(renderPhrase(describeTraceStep(half, 0))).toBe('S1: promise 3, instance 0');
});
