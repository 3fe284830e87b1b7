import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '../../protocols/registry';
import { layOut } from '../../session/facts/clicks.testkit';
import { openBusySandbox } from '../../session/playback/busySandbox.testkit';
import { getMessageSlot } from '../../session/snapshot/messageTitles';
import { getText } from '../../ui/diagrams/timeline/model';
import { buildFocusedTimeline, ROUND_OPTIONS } from './focusedTimeline';

const build = ({ state, session }) =>
  buildFocusedTimeline(
    { ...state(), records: session.record, vocabulary: 'papers' },
    { ...ROUND_OPTIONS, isBusy: true },
  );

describe.each(PROTOCOL_NAMES)('Messages under Keep sending in %s', (protocol) => {
  test('draws the accepts of every client’s slot, and calls no request ignored', () => {
    const sandbox = openBusySandbox({ protocol, clerks: 3 });
    const { state, playRequests } = sandbox;
    const drawn = new Set();
    playRequests(6, () => {
      const { arrows, notes } = build(sandbox);
      for (const { id, category } of arrows)
        if (category === 'accept')
          drawn.add(getMessageSlot(state().trace.messages[id - 1].message));
      expect(notes.map(({ lines }) => getText(lines)).join()).not.toContain('ignored');
    });
    const decided = state().trace.slotEvents.filter(({ isFirst }) => isFirst);
    expect(decided.length).toBeGreaterThanOrEqual(6);
    expect(decided.map(({ slot }) => slot).filter((slot) => !drawn.has(slot))).toEqual([]);
  });

  test('leaves futile attempts to one column once a majority is back', () => {
    const sandbox = openBusySandbox({ protocol });
    const { state, act, playRequests, playUntil } = sandbox;
    const followers = { basic: [2, 3], multi: [1, 3], pmmc: [1, 2] }[protocol];
    playRequests(2);
    for (const node of followers) act({ type: 'crash', node });
    playUntil(() => !state().playing);
    act({ type: 'restart', node: followers[0] });
    const repairedAt = state().eventIndex;
    playUntil(() => state().captionTopic === 'outcome');
    const { arrows, stubs, columns } = build(sandbox);
    const attempts = [...arrows, ...stubs].filter(({ category }) =>
      /^(prepare|accept)$/.test(category),
    );
    expect(attempts.length).toBeGreaterThan(0);
    expect(attempts.filter(({ sent }) => sent.step < repairedAt)).toEqual([]);
    const names = columns.columns.map(({ name }) => name);
    expect(
      names.filter((name) => name.includes('no majority')),
      String(names),
    ).toHaveLength(1);
    expect(String(names)).not.toContain('chosen');
  });

  test.each([2, 8])('shows a catch-up on %i requests beside its outcome', (missed) => {
    const sandbox = openBusySandbox({ protocol });
    const { state, act, playRequests, playUntil } = sandbox;
    act({ type: 'crash', node: 1 });
    playRequests(missed);
    act({ type: 'restart', node: 1 });
    playUntil(() => state().captionTopic === 'outcome');
    const { model, columns } = layOut(build(sandbox), state());
    const texts = [
      ...model.notes.map(({ lines }) => lines),
      ...(columns?.columns ?? []).map(({ column }) => column.heading),
    ];
    expect(texts.map(getText).join()).toMatch(/catches up|proposed again/);
  });
});
