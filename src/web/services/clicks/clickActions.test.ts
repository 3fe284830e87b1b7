import { describe, expect, test, vi } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createWhatIfClicks, SANDBOX_CLICKS } from './clickActions.ts';
import { DETAILS_CLICKS } from './detailsClicks.ts';

/** A Put whose request is in flight, with clicks that only report what they would do. */
function startPut(protocol) {
  const run = openRun({ protocol, peers: 3 });
  run.call();
  const { id, to } = run.state().snapshot.world.wires.find(({ from }) => from === 101);
  const perform = vi.fn();
  function tryClick(click) {
    click.perform(run.session);
    const [action, , at] = perform.mock.lastCall;
    return { label: click.label, action, at };
  }
  return {
    ...run,
    id,
    receiver: to,
    tryClick,
    record: run.session.record,
    clicks: createWhatIfClicks(() => perform),
    getRequest: () => run.state().trace.messages[id - 1],
  };
}

describe.each(PROTOCOL_NAMES)('in %s, a click', (protocol) => {
  test.each([
    ['up', [], 'crash'],
    ['crashed', ['crash'], 'restart'],
    ['paused', ['pause'], 'resume'],
  ])('on a server that is %s does what it says, now and in the past', (_, faults, type) => {
    const { state, record, act, clicks, tryClick } = startPut(protocol);
    for (const fault of faults) act({ type: fault, node: 2 });
    const { snapshot, eventIndex } = state();
    const action = { type, node: 2 };
    expect(tryClick(clicks.atServer(snapshot, 2))).toEqual({ label: `${type} it`, action });
    act(action);
    expect(tryClick(clicks.atMoment(record, 2, eventIndex))).toEqual({
      label: `${type} S2 here`,
      action,
      at: eventIndex,
    });
    expect(clicks.atMoment(record, 2, state().length + 1)).toBeNull();
  });

  test('drops or delivers a message in flight, and releases only a held one', () => {
    const { state, record, act, id, clicks, tryClick, getRequest } = startPut(protocol);
    const expectClick = (find, type) =>
      expect(tryClick(find(state().snapshot, id))).toEqual({
        label: `${type} it`,
        action: { type, wire: id },
      });
    expectClick(clicks.atMessage, 'drop');
    expectClick(clicks.secondAtMessage, 'deliver');
    expect(clicks.atHeldMessage(state().snapshot, id)).toBeNull();
    expect(clicks.atPastMessage(record, getRequest())).toBeNull();
    act({ type: 'hold', wire: id });
    expectClick(clicks.atHeldMessage, 'release');
  });

  test.each([
    ['deliver', 'drop it'],
    ['drop', 'let it arrive'],
  ])('reverses a past %s just before it happened', (type, label) => {
    const { state, record, act, step, id, clicks, tryClick, getRequest } = startPut(protocol);
    const at = state().eventIndex;
    act({ type, wire: id });
    step(2);
    const action = type === 'drop' ? null : { type: 'drop', wire: id };
    expect(tryClick(clicks.atPastMessage(record, getRequest()))).toEqual({ label, action, at });
    expect(clicks.atMessage(state().snapshot, id)).toBeNull();
  });

  test('cannot bring back a message that a script dropped', () => {
    const { record, act, id, clicks, getRequest } = startPut(protocol);
    act({ type: 'drop', wire: id });
    expect(clicks.atPastMessage({ ...record, isDeparture: () => false }, getRequest())).toBeNull();
  });

  test('cannot bring back a message that reached a crashed server', () => {
    const { record, act, id, receiver, clicks, getRequest } = startPut(protocol);
    act({ type: 'crash', node: receiver });
    act({ type: 'deliver', wire: id });
    expect(getRequest().endEventIndex).not.toBeNull();
    expect(clicks.atPastMessage(record, getRequest())).toBeNull();
  });

  test('on the past changes the run, but with Details only selects', () => {
    const { session, state, record, act, id, receiver, getRequest } = startPut(protocol);
    act({ type: 'deliver', wire: id });
    const depth = state().eventIndex;
    act({ type: 'crash', node: 3 });
    const { snapshot } = state();
    for (const [click, selection] of [
      [DETAILS_CLICKS.atMoment(record, receiver, depth), { kind: 'event', depth }],
      [DETAILS_CLICKS.atPastMessage(record, getRequest()), { kind: 'message', id }],
      [DETAILS_CLICKS.atMoment(record, receiver, depth + 1), { kind: 'event', depth }],
      [DETAILS_CLICKS.atMoment(record, 2, 0), { kind: 'server', server: 2 }],
    ]) {
      click.perform(session);
      expect(state().selection).toEqual(selection);
    }
    expect(state().snapshot).toBe(snapshot);
    SANDBOX_CLICKS.atPastMessage(record, getRequest()).perform(session);
    expect(getRequest().fate).toBe('dropped');
  });
});

describe.each(PROTOCOL_NAMES)('in %s, the notice of a click', (protocol) => {
  const listOffers = ({ toast }) => (toast?.offers ?? []).map(({ label }) => label);
  const listActions = ({ session }) =>
    session.record
      .getCurrentRun()
      .path.deviations.map(({ happening }) => happening)
      .filter(({ type }) => type !== 'deliver');
  const takeOffer = ({ state }, label) =>
    state()
      .toast.offers.find((offer) => offer.label === label)
      .perform();

  test.each([
    ['Delay instead', 'hold', false],
    ['Delay instead', 'hold', true],
    ['Duplicate instead', 'duplicate', false],
    ['Duplicate instead', 'duplicate', true],
  ])('offers “%s”, which replaces a drop with %s (arrived: %s)', (label, type, hasArrived) => {
    const run = startPut(protocol);
    if (hasArrived) run.rest();
    const before = run.state();
    const click = hasArrived
      ? SANDBOX_CLICKS.atPastMessage(run.record, run.getRequest())
      : SANDBOX_CLICKS.atMessage(before.snapshot, run.id);
    click.perform(run.session);
    run.frames(5);
    takeOffer(run, label);
    expect(listActions(run)).toMatchObject([{ type: 'call' }, { type, wire: run.id }]);
    run.session.actions.undo();
    expect(run.state().snapshot).toEqual(before.snapshot);
    expect(run.state().branches).toHaveLength(1);
  });

  test('offers to suspend a server, or to empty its disk', () => {
    const run = openRun({ protocol });
    const clickServer = (server) =>
      SANDBOX_CLICKS.atServer(run.state().snapshot, server).perform(run.session);
    clickServer(1);
    // Keep sending is an action of its own, which has to be taken back too.
    run.session.playback.setKeepSending(true);
    run.frames(20);
    takeOffer(run, 'Suspend instead');
    clickServer(3);
    clickServer(3);
    takeOffer(run, 'With an empty disk instead');
    expect(listActions(run)).toMatchObject([
      { type: 'pause', node: 1 },
      { type: 'crash', node: 3 },
      { type: 'restart', node: 3, storage: 'lost' },
    ]);
  });

  test('offers only what was possible, and nothing where there is a goal', () => {
    const { session, state, act, id } = startPut(protocol);
    act({ type: 'hold', wire: id });
    SANDBOX_CLICKS.atMessage(state().snapshot, id).perform(session);
    expect(listOffers(state())).toEqual(['Duplicate instead']);
    session.store.setState({ scenario: { ...state().scenario, challenge: {} } });
    SANDBOX_CLICKS.atServer(state().snapshot, 1).perform(session);
    expect([state().toast.undo, listOffers(state())]).toEqual([true, []]);
  });
});
