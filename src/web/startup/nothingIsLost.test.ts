// @vitest-environment happy-dom

import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { TOUR_ID } from '#engine/scenario/course/tour';
import { writeDeviations } from '#engine/scenario/sharing/link/linkBody';
import { openNewRun } from '#engine/session/sandbox/newRun';
import { SANDBOX_SPEED } from '#engine/session/state/speed';
import { getCaption } from '#engine/session/views/caption';
import { keyedHash, randomIntBetween } from '#lib/random';
import { says } from '#testing/captions.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import {
  openTab,
  reload,
  reloadAtOnce,
  reloadSlowly,
  reopenTab,
} from '#testing/web/startup/tab.testkit';
import released from '../../../fixtures/releases/0aefccf7/links.json';
import { submitClerkCall } from '../panels/key-value/clerkCalls.ts';
import { SANDBOX_CLICKS } from '../services/clicks/clickActions.ts';
import { getPageCommand } from '../services/commands/pageCommands.ts';

beforeEach(() => localStorage.clear());

const FALSE_ALARM = /could not be fully|differs from/;

/** The first election of PMMC is arranged by deliveries, which are not the user's. */
const getActions = ({ session }) =>
  session.record
    .getCurrentRun()
    .path.deviations.filter(({ happening }) => happening.type !== 'deliver');
const captionOf = ({ state }) => getCaption(state());
const put = ({ session }, value) =>
  submitClerkCall(session, {
    clerk: 101,
    op: 'put',
    key: 'a',
    value,
    first: null,
    only: false,
    autoplay: true,
  });

/** How many actions a notice says were left behind. */
function countReported(text = '') {
  const named = text.match(/no longer|The later \w+ stays/g) ?? [];
  const counted = [...text.matchAll(/(\d+) (?:later|other) /g)];
  return counted.reduce((total, [, count]) => total + Number(count), named.length);
}

/** The model is the list of actions that each Undo and Redo must bring back. */
async function useAtRandom(protocol, seed) {
  let tab = await openTab(`#view=sandbox&protocol=${protocol}`);
  let draws = 0;
  const pick = (list) =>
    list[randomIntBetween(keyedHash(seed, protocol, draws++), 0, list.length - 1)];
  const pickEvent = (last) => randomIntBetween(keyedHash(seed, draws++), 0, last);
  const isPresenting = () => tab.session.layout.getState().view === 'stage';
  const press = (id) => getPageCommand(id).perform(tab.session, { layout: tab.session.layout });
  let undos = [];
  let redos = [];

  function act(perform) {
    const actions = getActions(tab);
    undos.push(actions);
    redos = [];
    perform();
    const missing = actions.length + 1 - getActions(tab).length;
    expect(countReported(tab.state().toast?.text), tab.state().toast?.text).toBe(missing);
  }

  function restore(command, from, to) {
    const wanted = from.pop();
    if (!wanted) return;
    to.push(getActions(tab));
    press(command);
    expect(getActions(tab)).toEqual(wanted);
  }

  /** @param returnToRun what the user does in the reloaded tab, which must lead to the same place */
  async function reloadBy(reloadTab, returnToRun = async () => {}) {
    const shown = tab.shown();
    tab = await reloadTab(tab);
    await returnToRun();
    expect(tab.shown()).toEqual(shown);
    expect(tab.state().problem?.title ?? '').not.toMatch(FALSE_ALARM);
    await tab.whenSavedHere();
    undos = undos.slice(-20);
    redos = [];
  }

  /** Needs a saved run in the sandbox, where these ways lead back to. */
  async function interruptReplay(interrupt, comeBack) {
    if (isPresenting() || undos.length === 0) return;
    await reloadBy(reloadSlowly, async () => {
      expect(tab.state().player).toBe('loading');
      await interrupt();
      await tab.finishReplay();
      expect(tab.state().problem).toBeNull();
      await comeBack?.();
    });
  }

  /** In Present, nothing but Play may set the run going. */
  let isPlayedInPresent = false;

  /** These must leave the user's actions as they are. */
  const moves = {
    phase: () => press('next-phase'),
    back: () => press('previous-phase'),
    step: () => press('step'),
    seek: () => tab.session.playback.seek(pickEvent(tab.state().length)),
    end: () => (isPresenting() ? tab.session.lessonPlayer.goToSlide(Infinity) : press('end')),
    play() {
      isPlayedInPresent = isPresenting();
      if (isPlayedInPresent) tab.session.lessonPlayer.toggleSlideshow();
      else press('play');
    },
    present: () => tab.session.layout.setState({ view: isPresenting() ? 'sandbox' : 'stage' }),
    async browserBack() {
      if (!isPresenting()) return;
      const { eventIndex } = tab.state();
      await tab.navigate(() => tab.history.go(-1));
      expect(tab.shown()).toMatchObject({ view: 'sandbox', eventIndex });
    },
    reload: () => reloadBy(reload),
    reloadOnHome: () =>
      reloadBy(
        () => {
          tab.session.screens.showHome('top');
          return reload(tab);
        },
        () => tab.navigate(() => tab.history.go(-1)),
      ),
    undoDuringReplay: () => interruptReplay(() => press('undo')),
    newRunDuringReplay: () =>
      interruptReplay(
        () => openNewRun(tab.session, { peers: 5 }),
        () => press('undo'),
      ),
    lessonDuringReplay: () =>
      interruptReplay(
        () => tab.session.scenarios.openInView(TOUR_ID, 'stage'),
        () => tab.session.screens.showSandbox(),
      ),
    addressDuringReplay: () =>
      interruptReplay(
        () => tab.navigate(() => tab.history.enter('#view=practice')),
        () => tab.navigate(() => tab.history.go(-1)),
      ),
  };
  const changes = {
    request: () => act(() => put(tab, `v${draws}`)),
    arrow() {
      const { trace, eventIndex } = tab.state();
      const arrived = trace.messages.filter(
        ({ fate, endEventIndex }) => fate === 'received' && endEventIndex <= eventIndex,
      );
      const message = pick(arrived.slice(-30));
      if (message)
        act(() => SANDBOX_CLICKS.atPastMessage(tab.session.record, message).perform(tab.session));
    },
    lane() {
      const at = pickEvent(tab.state().eventIndex);
      act(() =>
        SANDBOX_CLICKS.atMoment(tab.session.record, pick([1, 2, 3]), at).perform(tab.session),
      );
    },
    undo: () => restore('undo', undos, redos),
    redo: () => restore('redo', redos, undos),
  };

  for (let i = 0; i < 25; i++) {
    const before = tab.state().undoable;
    pick([changes.request, ...Object.values(changes)])();
    const actions = getActions(tab);
    const atOnce = tab.state().undoable === before ? [] : [() => reloadBy(reloadAtOnce)];
    await pick([moves.end, moves.end, ...atOnce, ...Object.values(moves)])();
    const { player, eventIndex, undoable } = tab.state();
    tab.frames(60);
    expect(getActions(tab)).toEqual(actions);
    expect(undoable).toBe(undos.length);
    const isPlaying = ['playing', 'autoplaying'].includes(player);
    isPlayedInPresent &&= isPlaying;
    const mayMove = isPresenting() ? isPlayedInPresent : isPlaying;
    if (!mayMove) expect(tab.state().eventIndex, player).toBe(eventIndex);
  }
}

describe.each(['basic', 'multi', 'pmmc'])('in %s', (protocol) => {
  for (let seed = 0; seed < scaleCount(12); seed++)
    test(`random use loses no action: seed ${seed}`, { tags: ['slow'] }, () =>
      useAtRandom(protocol, seed),
    );

  test.each(['sandbox', 'stage'])(
    'a link to each stop shows its caption in the view %s',
    { tags: ['slow'] },
    async (view) => {
      const sender = await openTestPage(`view=sandbox&protocol=${protocol}`);
      put(sender, 'x');
      do {
        const { text } = sender.session.sharing.share();
        expect(captionOf(await openTestPage(`view=${view}&run=${text}`))).toBe(captionOf(sender));
      } while (sender.session.playback.nextPhase());
    },
  );
});

describe('a replay that takes many frames', () => {
  const { session: text, event } = released.find(({ session }) => session);
  /** A replay that a control interrupts may go on to play for ever, which must not hang the test. */
  const MAX_FRAMES = 1000;

  async function beginReplay(view) {
    const waiting = [];
    const saved = [];
    let time = 0;
    const now = () => {
      time += 5;
      return time;
    };
    const page = await openTestPage(`view=${view}`, {
      frames: { request: (callback) => void waiting.push(callback), now },
      tabState: { load: () => text, save: (run) => saved.push(run), onIdle() {} },
    });
    expect(page.state().player).toBe('loading');
    const finish = () => {
      for (let i = 0; i < MAX_FRAMES && waiting.length > 0; i++) waiting.shift()(time);
      expect(waiting, 'frames that are still requested').toHaveLength(0);
    };
    return { ...page, saved, finish };
  }

  test.each(['sandbox', 'bench', 'stage', 'write', 'home'])(
    'is disturbed by no control in the view %s',
    async (view) => {
      const { session, state, finish } = await beginReplay(view);
      for (const id of [
        'play',
        'pause',
        'next-phase',
        'previous-phase',
        'step',
        'step-back',
        'start',
        'end',
        'stage',
      ])
        getPageCommand(id).perform(session, { layout: session.layout });
      session.lessonPlayer.next();
      session.lessonPlayer.toggleSlideshow();
      put({ session }, 'z');
      finish();
      expect(state()).toMatchObject({ eventIndex: event, length: event, player: 'ready' });
    },
  );

  test('is not saved if the user stops it', async () => {
    const { session, state, saved, finish } = await beginReplay('stage');
    session.playback.cancel();
    finish();
    session.layout.setState({ view: 'sandbox' });
    session.sharing.saveNow();
    expect(state().length).toBeLessThan(event);
    expect(saved).toEqual([]);
  });

  test('comes back whole if another run has replaced it', async () => {
    const { session, state, finish } = await beginReplay('sandbox');
    await session.scenarios.openInView('introduction', 'stage');
    await session.screens.showSandbox();
    finish();
    expect(state().eventIndex).toBe(event);
  });
});

/** A sandbox in which a request has been answered. */
async function openUsedSandbox(hash = '#view=sandbox') {
  const tab = await openTab(hash);
  put(tab, 'x');
  tab.session.playback.finish();
  return tab;
}

describe('during the replay of a saved run', () => {
  test('Undo is off', async () => {
    const tab = await reloadSlowly(await openUsedSandbox());
    expect(getPageCommand('undo').isEnabled(tab.state(), tab.session)).toBe(false);
  });

  test('the tour opens from Home at its first slide, and the run is kept', {
    tags: ['slow'],
  }, async () => {
    let tab = await openUsedSandbox();
    const shown = tab.shown();
    tab.session.screens.showHome('top');
    tab = await reloadSlowly(tab);
    await tab.session.scenarios.openInView(TOUR_ID, 'stage');
    await tab.finishReplay();
    expect([tab.session.order.getState().at, tab.state().problem]).toEqual([0, null]);
    await tab.session.screens.showSandbox();
    expect([tab.shown(), tab.state().undoable]).toEqual([shown, 1]);
  });

  test('Back from a run that has replaced it finds it', async () => {
    let tab = await openUsedSandbox();
    const shown = tab.shown();
    tab = await reloadSlowly(tab);
    openNewRun(tab.session, { peers: 5 });
    await tab.finishReplay();
    await tab.rest();
    await tab.navigate(() => tab.history.go(-1));
    expect(tab.shown()).toEqual(shown);
  });

  test('a run that the Sandbox tab opens keeps its event when it is left and returned to', {
    tags: ['slow'],
  }, async () => {
    let tab = await openUsedSandbox();
    const shown = tab.shown();
    await tab.rest();
    await tab.session.scenarios.openInView(TOUR_ID, 'stage');
    tab = await reloadSlowly(tab);
    void tab.session.screens.showSandbox();
    await vi.waitFor(() => expect(tab.shown().view).toBe('sandbox'));
    expect(tab.state().player).toBe('loading');
    tab.session.screens.showHome('top');
    await tab.finishReplay();
    await tab.navigate(() => tab.history.go(-1));
    expect([tab.shown(), tab.state().hasReplacedRun]).toEqual([shown, false]);
  });
});

describe('after a reload, Back', () => {
  test.each(['#view=sandbox', '#view=sandbox&scenario=dslabs/d02-single-client'])(
    'from a lesson finds the run of %s with its actions',
    { tags: ['slow'] },
    async (hash) => {
      let tab = await openUsedSandbox(hash);
      const shown = tab.shown();
      await tab.rest();
      await tab.session.scenarios.openInView(TOUR_ID, 'stage');
      tab = await reload(tab);
      await tab.navigate(() => tab.history.go(-1));
      expect([tab.shown(), tab.state().undoable]).toEqual([shown, 1]);
    },
  );

  test('finds a run that was replaced', async () => {
    let tab = await openUsedSandbox();
    const shown = tab.shown();
    openNewRun(tab.session, { peers: 5 });
    tab = await reload(tab);
    await tab.navigate(() => tab.history.go(-1));
    expect([tab.shown(), tab.state().undoable]).toEqual([shown, 1]);
  });

  test('says that a run without a record is gone, and does not show the saved one as that run', async () => {
    let tab = await openUsedSandbox();
    openNewRun(tab.session, { peers: 5 });
    localStorage.clear();
    tab = await reload(tab);
    await tab.navigate(() => tab.history.go(-1));
    expect(tab.state().toast.text).toContain('was lost when the page reloaded');
  });
});

describe('an undo history with gaps, as earlier releases saved it', () => {
  const dropLast = (tab, kind) => {
    const message = tab.state().trace.messages.find(({ message }) => message.kind === kind);
    SANDBOX_CLICKS.atPastMessage(tab.session.record, message).perform(tab.session);
  };

  test.each([
    ['requests follow a what-if', ['put', 'accept', 'put', 'put', 'put']],
    ['a what-if has left a request behind', ['put', 'put', 'accept', 'put']],
    ['a what-if has made a drop again', ['put', 'accept', 'prepare', 'put', 'put']],
  ])('is undone action by action if %s', { tags: ['slow'] }, async (_, steps) => {
    let tab = await openTab('#view=sandbox');
    const wanted = [];
    const withGaps = [];
    for (const [i, step] of steps.entries()) {
      if (step !== 'put' || wanted.length > 0) wanted.unshift(getActions(tab));
      const { length: events, eventIndex: cursor } = tab.state();
      const deviations = writeDeviations(getActions(tab));
      if (step !== 'put') withGaps.push({ deviations, events, cursor });
      if (step === 'put') put(tab, `v${i}`);
      else dropLast(tab, step);
      tab.session.playback.finish();
    }
    await tab.rest();
    const { text } = tab.session.sharing.share();
    localStorage.clear();
    tab = await reopenTab({
      hash: tab.history.hash(),
      historyState: tab.history.entry(),
      localStorage: {},
      sessionStorage: {
        'paxoscope.session': text,
        'paxoscope.session.earlier': `${text.slice(-16)} ${JSON.stringify(withGaps)}`,
      },
    });
    expect(tab.state().undoable).toBe(wanted.length);
    for (const actions of wanted) {
      tab.session.actions.undo();
      expect(getActions(tab)).toEqual(actions);
    }
  });
});

test.each([
  { refusing: [], lifetime: 'device' },
  { refusing: ['localStorage'], lifetime: 'tab' },
  { refusing: ['sessionStorage'], lifetime: 'device' },
  { refusing: ['localStorage', 'sessionStorage'], lifetime: 'page' },
])('with $refusing full, a run lasts as long as the $lifetime', async (wanted) => {
  const tab = await openTab('#view=sandbox');
  const refusals = wanted.refusing.map((name) =>
    vi.spyOn(window[name], 'setItem').mockImplementation(() => {
      throw new Error('QuotaExceededError');
    }),
  );
  onTestFinished(() => {
    for (const refusal of refusals) refusal.mockRestore();
  });
  tab.session.sharing.saveNow();
  expect(tab.saving.asksOnClosing(), 'without work to lose').toBe(false);
  put(tab, 'x');
  expect(tab.saving.asksOnClosing()).toBe(wanted.lifetime !== 'device');
  expect(tab.session.sharing.saving.getState().lifetime).toBe(wanted.lifetime);
  const listed = (await reload(tab)).session.sharing.listRuns();
  expect(listed).toHaveLength(wanted.lifetime === 'page' ? 0 : 1);
});

test('a lesson becomes the ordinary sandbox once the user acts, also after a reload', {
  tags: ['slow'],
}, async () => {
  let tab = await openTab('#view=stage&scenario=tour&slide=18');
  const getMode = () => [tab.state().lesson.stepping, tab.state().speed];
  const asLesson = getMode();
  tab.session.layout.setState({ view: 'sandbox' });
  put(tab, 'z');
  expect(getMode()).toEqual(['events', SANDBOX_SPEED]);
  tab.session.actions.undo();
  expect(getMode()).toEqual(asLesson);
  tab.session.actions.redo();
  tab.session.playback.finish();
  tab = await reload(tab);
  expect(getMode()).toEqual(['events', SANDBOX_SPEED]);
  expect(captionOf(tab)).toMatch(says.answered({ value: 'a=z' }));
  await tab.session.screens.goTo(tab.session.screens.wayBack.getState().slide);
  expect(tab.state().lesson).toMatchObject({ slide: 17, stepping: 'beats', leftAtSlide: null });
});

describe.each(['basic', 'multi', 'pmmc'])('in %s', (protocol) => {
  test('a run at rest plays the next fault just as far after a reload', async () => {
    async function playFault(between) {
      localStorage.clear();
      let tab = await openTab(`#view=sandbox&protocol=${protocol}`);
      put(tab, 'x');
      tab.frames(3000);
      tab = await between(tab);
      tab.session.actions.perform({ type: 'partition', groups: [[1], [2, 3]] }, '');
      const { playing } = tab.state();
      tab.frames(3000);
      const { eventIndex } = tab.state();
      tab.close();
      return { playing, eventIndex };
    }
    const withoutReload = await playFault((tab) => tab);
    expect(withoutReload.playing).toBe(true);
    expect(await playFault(reload)).toEqual(withoutReload);
  });
});
