import { describe, expect, it } from 'vitest';
import { type OpenedHistory, openHistory } from './openHistory.ts';

const entry = (type: string, f: string, process: number, value: unknown) => {
  return { type, f, process, value };
};

function opened(text: string): OpenedHistory {
  const history = openHistory(text);
  if ('problem' in history) throw new Error(history.problem.reason);
  return history.history;
}

const ofEvents = (...entries: object[]) => opened(JSON.stringify(entries));
const written = [entry('invoke', 'write', 0, 'a'), entry('ok', 'write', 0, 'a')];

describe('a history of client calls', () => {
  it('is linearizable when one order explains it, and shows that order', () => {
    const { title, reason, calls, clients } = ofEvents(
      ...written,
      entry('invoke', 'read', 1, null),
      entry('ok', 'read', 1, 'a'),
    );
    expect([title, reason]).toEqual(['This history is linearizable', '2 calls were checked.']);
    expect(calls).toMatchObject([
      { label: 'put = a', number: 1 },
      {
        label: 'get → a',
        number: 2,
        description: 'P1 get → a: could have taken effect as number 2.',
      },
    ]);
    expect([...clients.values()]).toEqual(['P0', 'P1']);
  });

  it('is not when a read returns a value never written, and shows the call that cannot be linearized', () => {
    const { verdict, reason, calls } = ofEvents(
      ...written,
      entry('invoke', 'read', 1, null),
      entry('ok', 'read', 1, 'b'),
    );
    expect(verdict).toBe('not linearizable');
    expect(reason).toBe(
      'get → b by client P1 cannot be linearized: before it, the key held "a". 2 calls were read.',
    );
    expect(calls.map(({ stuck }) => stuck)).toEqual([false, true]);
  });

  it('is ordered by its entries, so an earlier return precedes a later call', () => {
    const { verdict } = ofEvents(
      ...written,
      entry('invoke', 'read', 1, null),
      entry('ok', 'read', 1, null),
    );
    expect(verdict).toBe('not linearizable');
  });

  it('ignores a compare-and-swap that could not be attempted', () => {
    const { verdict } = ofEvents(
      ...written,
      entry('invoke', 'cas', 1, ['a', 'b']),
      { ...entry('fail', 'cas', 1, ['a', 'b']), error: 'connection-refused' },
      entry('invoke', 'read', 0, null),
      entry('ok', 'read', 0, 'a'),
    );
    expect(verdict).toBe('linearizable');
  });

  it('is rejected with the location and the reason', () => {
    expect(openHistory('[{"type":"shout","process":1}]')).toMatchObject({
      problem: { reason: expect.stringContaining('/0/type: expected one of invoke') },
    });
  });
});

it('a history in which no call took effect says so', () => {
  const { reason } = ofEvents(written[0], entry('fail', 'write', 0, 'a'));
  expect(reason).toMatch(/^No call took effect/);
});
