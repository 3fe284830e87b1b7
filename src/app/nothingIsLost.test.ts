// @vitest-environment happy-dom
import { beforeEach, describe, expect, test } from 'vitest';
import released from '../../fixtures/releases/0aefccf7/links.json';
import { keyedHash, randomIntBetween } from '../lib/random';
import { SANDBOX_CLICKS } from '../page/clicks/clickActions';
import { getPageCommand } from '../page/commands/pageCommands';
import { submitClerkCall } from '../panels/key-value/clerkCalls';
import { getCaption } from '../session/narration/caption';
import { SANDBOX_SPEED } from '../session/sandbox/newRun';
import { openTestPage } from './createPageSession.testkit';
import { openTab, reload } from './tab.testkit';

beforeEach(() => localStorage.clear());

/** The first election of PMMC is arranged by deliveries, which are not the user's. */
const getActions = ({ session }) =>
  session.record
    .getCurrentRun()
    .path.deviations.filter(({ happening }) => happening.type !== 'deliver');
const captionOf = ({ session, state }) => getCaption(state(), session.record);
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

  function act(perform, eventIndex) {
    const actions = getActions(tab);
    undos.push({ actions, isWhatIf: eventIndex < tab.state().length });
    redos = [];
    perform();
    const missing = actions.length + 1 - getActions(tab).length;
    expect(countReported(tab.state().toast?.text), tab.state().toast?.text).toBe(missing);
  }

  function restore(command, from, to) {
    const wanted = from.pop();
    if (!wanted) return;
    to.push({ ...wanted, actions: getActions(tab) });
    press(command);
    expect(getActions(tab)).toEqual(wanted.actions);
  }

  /** These must leave the user's actions as they are. */
  const moves = {
    phase: () => press('next-phase'),
    back: () => press('previous-phase'),
    step: () => press('step'),
    seek: () => tab.session.playback.seek(pickEvent(tab.state().length)),
    end: () => (isPresenting() ? tab.session.lessonPlayer.goToSlide(Infinity) : press('end')),
    play: () => (isPresenting() ? tab.session.lessonPlayer.toggleSlideshow() : press('play')),
    present: () => tab.session.layout.setState({ view: isPresenting() ? 'sandbox' : 'stage' }),
    async browserBack() {
      if (!isPresenting()) return;
      const { eventIndex } = tab.state();
      await tab.navigate(() => tab.history.go(-1));
      expect(tab.shown()).toMatchObject({ view: 'sandbox', eventIndex });
    },
    async reload() {
      const shown = tab.shown();
      tab = await reload(tab);
      expect(tab.shown()).toEqual(shown);
      undos = undos.filter(({ isWhatIf }) => isWhatIf);
      redos = [];
    },
  };
  const changes = {
    request: () => act(() => put(tab, `v${draws}`), tab.state().eventIndex),
    arrow() {
      const { trace, eventIndex } = tab.state();
      const arrived = trace.messages.filter(
        ({ fate, endEventIndex }) => fate === 'received' && endEventIndex <= eventIndex,
      );
      const message = pick(arrived.slice(-30));
      if (message)
        act(
          () => SANDBOX_CLICKS.atPastMessage(tab.session.record, message).perform(tab.session),
          0,
        );
    },
    lane() {
      const at = pickEvent(tab.state().eventIndex);
      act(
        () => SANDBOX_CLICKS.atMoment(tab.session.record, pick([1, 2, 3]), at).perform(tab.session),
        at,
      );
    },
    undo: () => restore('undo', undos, redos),
    redo: () => restore('redo', redos, undos),
  };

  for (let i = 0; i < 25; i++) {
    pick([changes.request, ...Object.values(changes)])();
    const actions = getActions(tab);
    await pick([moves.end, ...Object.values(moves)])();
    const { player, eventIndex, undoable } = tab.state();
    tab.frames(60);
    expect(getActions(tab)).toEqual(actions);
    expect(undoable).toBe(undos.length);
    const movingStates = isPresenting() ? ['slideshow'] : ['playing', 'autoplaying'];
    if (!movingStates.includes(player)) expect(tab.state().eventIndex, player).toBe(eventIndex);
  }
}

describe.each(['basic', 'multi', 'pmmc'])('in %s', (protocol) => {
  for (let seed = 0; seed < 12; seed++)
    test(`random use loses no action: seed ${seed}`, { tags: seed < 2 ? [] : ['slow'] }, () =>
      useAtRandom(protocol, seed),
    );

  test.each(['sandbox', 'stage'])(
    'a link to each stop shows its caption in the view %s',
    async (view) => {
      const sender = await openTestPage(`view=sandbox&protocol=${protocol}`);
      put(sender, 'x');
      do {
        const { text } = await sender.session.sharing.share();
        expect(captionOf(await openTestPage(`view=${view}&run=${text}`))).toBe(captionOf(sender));
      } while (sender.session.playback.nextPhase());
    },
  );
});

describe('a replay that takes many frames', () => {
  const { session: text, event } = released.find(({ session }) => session);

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
      lastSession: { load: () => text, save: (run) => saved.push(run), onIdle() {} },
    });
    expect(page.state().player).toBe('loading');
    const finish = () => {
      while (waiting.length > 0) waiting.shift()(time);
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
    await session.sharing.saveNow();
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

test('a lesson becomes the ordinary sandbox once the user acts, also after a reload', async () => {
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
  expect(captionOf(tab)).toContain('a=z is answered');
  await tab.session.screens.goTo(tab.session.screens.wayBack.getState().slide);
  expect(tab.state().lesson).toMatchObject({ slide: 17, stepping: 'beats', leftAtSlide: null });
});
