import { expect, test } from 'vitest';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { getTimelineMenu } from './timelineMenu.ts';

test('the menu offers actions for a message in flight, and what-ifs for a past one', async () => {
  const { session, state } = await openTestPage('scenario=opening');
  session.playback.step();
  session.playback.step();
  const envelope = state().snapshot.world.wires[0]?.id as number;
  const subject = { kind: 'arrow', id: envelope } as const;
  const labels = () => {
    const { actions, target } = getTimelineMenu(session, subject);
    return actions
      .filter((one) => one.isEnabled(state().snapshot, target))
      .map(({ label }) => label);
  };
  expect(labels()).toEqual([
    'Drop',
    'Deliver now',
    'Hold',
    'Duplicate',
    'Go to this moment',
    'Inspect',
  ]);
  session.playback.goToEnd();
  expect(labels()).toContain('Drop it instead');
  expect(labels()).not.toContain('Drop');
  const event = state().trace.messages[envelope - 1]?.endEventIndex as number;
  expect(getTimelineMenu(session, { kind: 'event', step: event }).title).toMatch(/^Event \d+: ./);
  const onLane = getTimelineMenu(session, { kind: 'lane', lane: 2, step: event }).actions;
  expect(onLane.map(({ label }) => label)).toEqual([
    'Crash S2 here',
    'Propose here…',
    'Go to this moment',
    'Inspect',
  ]);
  onLane[2].perform(session, event);
  expect([state().eventIndex, state().undoable]).toEqual([event, 0]);
});

test('the menu names a leader’s message as the diagrams do', async () => {
  const { session, state } = await openTestPage('scenario=multi/stable-leader');
  session.playback.goToEnd();
  const target = state().trace.messages.find(({ message }) => message.kind === 'p2a')?.id ?? 0;
  expect(getTimelineMenu(session, { kind: 'arrow', id: target }).title).toBe(
    'accept 1.S1, S1 to S2, slot 1',
  );
});
