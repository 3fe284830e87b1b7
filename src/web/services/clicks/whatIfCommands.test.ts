import { describe, expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { getWhatIfCommands } from './whatIfCommands.ts';

const ONE = scenario([{ start: { peer: 'S1', seq: 0, value: 'x' } }, { run: 2000 }], { seed: 3 });

function atTheEnd() {
  const made = createTestSession(ONE);
  made.session.playback.goToEnd();
  const { messages } = made.state().trace;
  const late = messages.find(
    ({ sentEventIndex, endEventIndex }) => (endEventIndex ?? 0) > sentEventIndex + 1,
  );
  if (!late) throw new Error('no message was overtaken');
  return { ...made, late, endEventIndex: late.endEventIndex as number };
}

const labels = (rows: readonly { label: string }[]) => rows.map(({ label }) => label);

describe('a message that has arrived', () => {
  test.each([
    ['Drop it instead', 'dropped'],
    ['Deliver it first', 'received'],
    ['Hold it instead', 'underWay'],
  ])('%s: a branch in which it is %s', (label, fate) => {
    const { session, state, late } = atTheEnd();
    getWhatIfCommands(session, 'message', late.id)
      .find((row) => row.label === label)
      ?.perform(session, late.id);
    expect(state().branches).toHaveLength(2);
    expect(state().trace.messages[late.id - 1]?.fate).toBe(fate);
    session.branches.show(0);
    session.playback.goToEnd();
    expect(state().trace.messages[late.id - 1]).toEqual(late);
  });

  test('is dropped and held just before it arrived, and delivered right after it was sent', () => {
    const { session, state, late, endEventIndex } = atTheEnd();
    const forkOf = (label: string) => {
      session.branches.show(0);
      session.playback.goToEnd();
      getWhatIfCommands(session, 'message', late.id)
        .find((row) => row.label === label)
        ?.perform(session, late.id);
      return state().branches.find(({ isCurrent }) => isCurrent)?.forkEventIndex;
    };
    expect(forkOf('Drop it instead')).toBe(endEventIndex - 1);
    expect(forkOf('Hold it instead')).toBe(endEventIndex - 1);
    expect(forkOf('Deliver it first')).toBe(late.sentEventIndex);
  });

  test('offers no crash if a client received it', () => {
    const call = { clerk: 'C1', op: 'put', key: 'k', value: 'v' };
    const { session, state } = createTestSession(
      scenario([{ call }, { run: 2000 }], { clerks: 1 }),
    );
    session.playback.goToEnd();
    const reply = state().trace.messages.find(({ to }) => to === 101);
    const offered = labels(getWhatIfCommands(session, 'message', reply.id));
    expect(offered).toContain('Drop it instead');
    expect(offered.join()).not.toContain('Crash');
  });

  test('can find its receiver crashed', () => {
    const { session, state, late, endEventIndex } = atTheEnd();
    const row = getWhatIfCommands(session, 'message', late.id).find(({ label }) =>
      label.startsWith('Crash'),
    );
    expect(row?.label).toBe(`Crash S${late.to} before it arrived`);
    row?.perform(session, late.id);
    expect(state().branches[1]?.forkEventIndex).toBe(endEventIndex - 1);
    expect(state().snapshot.world.nodes[late.to - 1]?.status).toBe('crashed');
  });
});

describe('there are no alternatives', () => {
  test('for a message in flight, which can still be acted on', () => {
    const { session, late, endEventIndex } = atTheEnd();
    session.playback.seek(endEventIndex - 1);
    expect(getWhatIfCommands(session, 'message', late.id)).toEqual([]);
  });

  test('for one that was dropped on sending', () => {
    const lossy = scenario([{ start: { peer: 'S1', seq: 0, value: 'x' } }, { run: 50 }], {
      network: { loss: 1 },
    });
    const { session, state } = createTestSession(lossy);
    session.playback.step();
    expect(state().trace.messages[0]?.fate).toBe('lost');
    expect(getWhatIfCommands(session, 'message', 1)).toEqual([]);
  });

  test('except delivery, for one that was dropped', () => {
    const { session, state } = createTestSession(ONE);
    session.playback.step();
    session.playback.step();
    const envelope = state().snapshot.world.wires.at(-1)?.id as number;
    session.actions.perform({ type: 'drop', wire: envelope }, 'Dropped it.');
    const offered = labels(getWhatIfCommands(session, 'message', envelope));
    expect(offered).toContain('Deliver it first');
    expect(offered).toContain('Hold it instead');
    expect(offered).not.toContain('Drop it instead');
  });
});

describe('an event at a server', () => {
  test('would not have happened had the server been killed before', () => {
    const { session, state, late, endEventIndex } = atTheEnd();
    const rows = getWhatIfCommands(session, 'event', endEventIndex);
    expect(labels(rows)).toEqual([`Crash S${late.to} here`]);
    rows[0]?.perform(session, endEventIndex);
    expect(state().branches[1]).toMatchObject({
      forkEventIndex: endEventIndex - 1,
      by: `Crashed S${late.to}.`,
    });
  });

  test('is not killed twice, nor in the future', () => {
    const { session } = atTheEnd();
    session.actions.perform({ type: 'crash', node: 2 }, 'Killed S2.');
    const { eventIndex } = session.store.getState();
    session.actions.perform({ type: 'restart', node: 2 }, 'Restarted S2.');
    expect(getWhatIfCommands(session, 'event', eventIndex)).toEqual([]);
    expect(getWhatIfCommands(session, 'event', eventIndex + 1)).toEqual([]);
    session.playback.seek(1);
    expect(getWhatIfCommands(session, 'event', 2)).toEqual([]);
  });
});

test('the event at the cursor has an alternative, and the next one has none', () => {
  const { session, late, endEventIndex } = atTheEnd();
  const listLabels = () => labels(getWhatIfCommands(session, 'event', endEventIndex));
  session.playback.seek(endEventIndex);
  expect(listLabels()).toEqual([`Crash S${late.to} here`]);
  session.playback.seek(endEventIndex - 1);
  expect(listLabels()).toEqual([]);
});
