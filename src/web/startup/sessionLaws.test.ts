// @vitest-environment happy-dom

/*
 * Laws that must hold after any use of the page. Each is checked on generated sequences of the uses
 * in `uses.testkit.ts`, and shrinks to its own counterexample. `LAW_RUNS=500` searches deeper.
 */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { comparePositions } from '#engine/history/lessonDraft';
import { encodeHomeworkLink } from '#engine/scenario/exercise/homework';
import type { Snapshot } from '#engine/scenario/run';
import { digestSnapshot } from '#engine/scenario/sharing/digests';
import { decodeRunLink } from '#engine/scenario/sharing/link/codec';
import { listStopTexts } from '#engine/session/drafts/describeEdit';
import { LIBRARY_OPTIONS, openNewRun } from '#engine/session/sandbox/newRun';
import { getCaller } from '#engine/session/state/requestOptions';
import { countQueuedCalls } from '#engine/snapshot/queuedCalls';
import { isJsonEqual } from '#lib/json';
import { scaleCount } from '#testing/lib/scale.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import {
  fillStorage,
  openOtherTab,
  openTab,
  reload,
  type Tab,
} from '#testing/web/startup/tab.testkit';
import { driveTwoTabs, TAB_STEPS, type Turn } from '#testing/web/startup/twoTabs.testkit';
import {
  ACTIONS,
  EDITS,
  EXERCISE_CONTROLS,
  EXERCISE_MOVES,
  HAND_ACTIONS,
  HAND_MOVES,
  LIBRARY_ACTIONS,
  LIBRARY_MOVES,
  LOG_ACTIONS,
  MOVES,
  OTHERS,
  perform,
  readLesson,
  type UseName,
} from '#testing/web/startup/uses.testkit';
import { getEmbedChoices } from '../dialogs/share/embedSnippet.ts';
import { getDeck } from '../screens/presentation/deck/deck.ts';
import { recordFile } from '../services/saving/saveRecording.ts';
import { encodePlaceLink } from '../services/url/placeLink.ts';
import { selectionTargetSchema } from '../services/url/sessionLink.ts';

type Step = readonly [name: UseName | 'reload', n: number];
type Page = Pick<Tab, 'session' | 'state'>;

/** Gets the tab after the generated steps, one more action, further actions and moves, and turns for two tabs. */
type Law = (
  tab: Tab,
  action: readonly [UseName, number],
  more: readonly (readonly [UseName, number])[],
  turns: readonly Turn[],
) => Promise<void>;

const getPath = ({ session }: Page) => session.record.getCurrentRun().path;
const getRun = (page: Page) => ({
  cluster: page.state().scenario.cluster,
  actions: getPath(page).deviations,
});
const getMoment = ({ state }: Page) => [state().eventIndex, digestSnapshot(state().snapshot)];
const getBranches = ({ state }: Page) =>
  state().branches.map(({ name, isCurrent, length }) => [name, isCurrent || length]);
const getChoices = ({ state }: Page) => ({ ...state().requestOptions, caller: getCaller(state()) });
/** Where Back to the latest leads. Without that button, the cursor stays. */
const getWayBack = ({ state }: Page) => state().visitOrigin?.eventIndex ?? state().eventIndex;
/** A script's position is part of a digest, and a recording has another script. */
const digestWorld = (snapshot?: Snapshot) => digestSnapshot({ world: snapshot?.world } as Snapshot);

/** All that was typed, finished or not. */
function getTexts(page: Page) {
  const { draft, slides, questions } = readLesson(page);
  const stops = [...slides, ...questions].sort(comparePositions);
  return {
    title: draft?.title ?? page.state().scenario.title,
    stops: stops.map((stop) => [stop.eventIndex, ...listStopTexts(stop).filter(Boolean)]),
  };
}

const getWork = (page: Page) => [getRun(page), getTexts(page)];

/** Returns false if the action changed nothing, so that Undo would take back an earlier one. */
async function act(tab: Tab, [name, n]: readonly [UseName, number]): Promise<boolean> {
  const getPoint = () => [tab.state().undoable, tab.state().scenario, tab.session.draft.getState()];
  const [before, { scenario, undoable }] = [getPoint(), tab.state()];
  await perform(tab, name, n);
  const isStartedAgain =
    undoable === 0 &&
    tab.state().scenario !== scenario &&
    isJsonEqual(tab.state().scenario, scenario);
  return !isStartedAgain && getPoint().some((part, i) => part !== before[i]);
}

/** What Undo leads through, as far as a reload promises to keep it. */
async function listUndone(tab: Tab): Promise<unknown[]> {
  const undone = [];
  while (undone.length < 10 && tab.session.layout.getState().canUndo) {
    await perform(tab, 'undo');
    undone.push([getWork(tab), getBranches(tab), getWayBack(tab)]);
  }
  return undone;
}

const undoRestores =
  (read: (tab: Tab) => unknown): Law =>
  async (tab, action) => {
    // A request is sent at the latest moment, so that is where Undo returns to.
    if (['put', 'done'].includes(action[0])) tab.session.visits.goBack();
    tab.session.playback.setKeepSending(false);
    const before = read(tab);
    if (!(await act(tab, action))) return;
    await perform(tab, 'undo');
    expect(read(tab)).toEqual(before);
  };

const reloadKeeps =
  (read: (tab: Tab) => unknown): Law =>
  async (tab) => {
    const before = read(tab);
    expect(read(await reload(tab))).toEqual(before);
  };

function share({ session }: Page): string {
  const link = session.sharing.share();
  if (!link.ok) throw new Error(link.reason);
  return link.text;
}

function decodePath(text: string) {
  const decoded = decodeRunLink(text, selectionTargetSchema);
  if (!decoded.ok) throw new Error(decoded.reason);
  return decoded.link.path;
}

async function openSavedFile({ session }: Page): Promise<Page> {
  const { text, ending, refused } = recordFile(session);
  expect([refused, ending.stopped]).toEqual([null, null]);
  const opened = await openTestPage('view=sandbox');
  await opened.session.scenarios.openText(text);
  return opened;
}

/** What the device holds under the keys of runs and drafts. */
const listStored = () =>
  Object.entries(localStorage).flatMap(([key, text]) =>
    /^paxoscope\.(run|draft)\./.test(key) ? JSON.parse(text) : [],
  );
const listStoredActions = () => listStored().map(({ run }) => decodePath(run).deviations);

const UNDO_LAWS: Record<string, Law> = {
  'Undo restores the work, the moment and the branches': undoRestores((tab) => [
    getWork(tab),
    getMoment(tab),
    getBranches(tab),
  ]),
  'Undo restores the chosen servers and Back to the latest': undoRestores((tab) => [
    getChoices(tab),
    getWayBack(tab),
  ]),
  async 'Redo is the inverse of Undo'(tab, [, n]) {
    tab.session.playback.setKeepSending(false);
    const before = [];
    while (before.length <= n % 4 && tab.session.layout.getState().canUndo) {
      before.unshift(getWork(tab));
      await perform(tab, 'undo');
    }
    for (const work of before) {
      await perform(tab, 'redo');
      expect(getWork(tab)).toEqual(work);
    }
  },
  async 'what the user does after Undo ends Redo'(tab, action) {
    await perform(tab, 'undo');
    if (await act(tab, action)) expect(tab.session.layout.getState().canRedo).toBe(false);
  },
  async 'Undo this takes back the action of its notice'(tab, action, [other]) {
    tab.session.playback.setKeepSending(false);
    if (['put', 'done'].includes(action[0])) tab.session.visits.goBack();
    tab.session.notices.dismissToast();
    const before = getWork(tab);
    await act(tab, action);
    const { toast } = tab.state();
    for (const name of ['end', 'keepSending', 'wait'] as const) await perform(tab, name);
    if (other) await act(tab, other);
    const shown = tab.state().toast;
    if (!shown?.undo || shown.id !== toast?.id) return;
    await perform(tab, 'undo');
    expect(getWork(tab)).toEqual(before);
  },
};

const RELOAD_LAWS: Record<string, Law> = {
  'a reload keeps the work, the moment and the branches': reloadKeeps((tab) => [
    getWork(tab),
    getMoment(tab),
    getBranches(tab),
    tab.state().problem?.title.match(/session|link/),
  ]),
  'a reload keeps the chosen servers and Back to the latest': reloadKeeps((tab) => [
    getChoices(tab),
    getWayBack(tab),
  ]),
  async 'a reload keeps what Redo brings back'(tab, [, n]) {
    tab.session.playback.setKeepSending(false);
    const before = [];
    while (before.length <= n && tab.session.getHistory().steps.undo.length > 0) {
      before.unshift(getWork(tab));
      await perform(tab, 'undo');
    }
    const reloaded = await reload(tab);
    for (const work of before) {
      await perform(reloaded, 'redo');
      expect(getWork(reloaded)).toEqual(work);
    }
  },
  async 'a reload keeps what Undo brings back'(tab) {
    tab.session.playback.setKeepSending(false);
    const reloaded = await reload(tab);
    reloaded.close();
    expect(await listUndone(reloaded)).toEqual(await listUndone(tab));
  },
};

let freeStorage = (): void => {};

const STORAGE_LAWS: Record<string, Law> = {
  'in two tabs, work is stored or marked, a reload changes nothing, and nothing erased comes back':
    (tab, _action, _more, turns) =>
      driveTwoTabs(tab, turns, (page) => [getWork(page), getMoment(page), getBranches(page)]),
  async 'two tabs overwrite none of each other’s runs'(first, action, more) {
    first.session.playback.setKeepSending(false);
    await first.rest();
    const tabs = [first, await openOtherTab('')];
    const actedIn = new Map<object, unknown>();
    for (const [i, step] of [action, ...more].entries()) {
      const tab = tabs[(i + step[1]) % 2] as Tab;
      tab.focus();
      const { undoable, scenario } = tab.state();
      await act(tab, step);
      await tab.rest();
      const hasActed = tab.state().scenario === scenario && tab.state().undoable > undoable;
      const { run, path } = tab.session.record.getCurrentRun();
      if (path.deviations.length > 0 && (hasActed || actedIn.has(run)))
        actedIn.set(run, path.deviations);
    }
    expect(listStoredActions()).toEqual(expect.arrayContaining([...actedIn.values()]));
  },
  async 'moving in an older tab adds no run and changes none'(first, action, more) {
    await first.rest();
    const older = await openOtherTab('');
    first.focus();
    await act(first, action);
    await first.rest();
    const before = new Set(listStoredActions().map((actions) => JSON.stringify(actions)));
    older.focus();
    for (const [, n] of more) await perform(older, 'stepBack', n);
    await older.rest();
    const after = listStoredActions().map((actions) => JSON.stringify(actions));
    expect(new Set(after)).toEqual(before);
  },
  async 'a full storage loses nothing, and the page says that it cannot save'(tab, action, more) {
    await tab.rest();
    const count = listStored().length;
    freeStorage = fillStorage(action[1] * 30);
    for (const step of [action, ...more]) {
      const { undoable, scenario } = tab.state();
      await act(tab, step);
      await tab.rest();
      const hasActed = tab.state().scenario === scenario && tab.state().undoable > undoable;
      if (hasActed && !tab.saving.asksOnClosing())
        expect(listStoredActions()).toContainEqual(getPath(tab).deviations);
    }
    expect(
      listStored().length + tab.session.sharing.saving.getState().unsaved.length,
    ).toBeGreaterThanOrEqual(count);
    const work = getWork(tab);
    expect(getWork(await reload(tab))).toEqual(work);
    expect((await openOtherTab('')).state().problem).toBeNull();
  },
};

const DELETION_LAWS: Record<string, Law> = {
  async 'what is deleted stays so, until the user acts in it'(tab, action, more) {
    tab.session.playback.setKeepSending(false);
    await act(tab, action);
    await tab.rest();
    if (listStored().length === 0) return;
    const idle = await openOtherTab('');
    const wasWork = !JSON.parse(sessionStorage.getItem('paxoscope.session')).content;
    tab.focus();
    const { sharing, drafts } = tab.session;
    sharing.deleteRuns([...sharing.listRuns(), ...drafts.store.getState().all]);
    while (tab.session.layout.getState().canUndo && tab.state().undoable === 0)
      await perform(tab, 'undo');
    await tab.rest();
    expect(listStored()).toEqual([]);
    if (!wasWork) return;
    idle.focus();
    for (const [, n] of more) await perform(idle, n % 2 ? 'stepBack' : 'step', n);
    await perform(idle, 'startOver');
    await idle.rest();
    expect(listStoredActions().flat()).toEqual([]);
    expect((await openOtherTab('')).state().undoable).toBe(0);
  },
  async 'Undo of a deletion brings back all of it'(tab, action) {
    await act(tab, action);
    await tab.rest();
    const before = listStored().map(({ title, run, history }) => [title, run, history]);
    tab.session.sharing.deleteRuns(tab.session.sharing.listRuns())?.();
    const after = listStored().map(({ title, run, history }) => [title, run, history]);
    expect(after.sort()).toEqual(before.sort());
  },
};

const LINK_LAWS: Record<string, Law> = {
  async 'a link opens at the same event and digest'(tab) {
    const opened = await openTestPage(`view=sandbox&run=${share(tab)}`);
    expect([opened.state().problem, getMoment(opened)]).toEqual([null, getMoment(tab)]);
  },
};

const SANDBOX_LAWS: Record<string, Law> = {
  async 'Recent runs opens a run as it was left'(tab, action) {
    await act(tab, action);
    if (tab.state().undoable === 0) return;
    await tab.rest();
    const read = (page: Tab) => [
      getRun(page),
      getMoment(page),
      getBranches(page),
      getChoices(page),
    ];
    const later = await openOtherTab('#view=sandbox');
    await later.session.screens.showRun(
      tab.session.sharing.listRuns().find((run) => run.isOpen)?.id ?? '',
    );
    expect(read(later)).toEqual(read(tab));
  },
  async 'Go to end leaves no request queued in a sound cluster'(tab, [, n]) {
    tab.session.playback.setKeepSending(false);
    tab.session.playback.handBack();
    if (n % 2 === 0) await perform(tab, 'sendMany', n / 2);
    await perform(tab, 'end');
    const { world } = tab.state().snapshot;
    const areAllUp = world.nodes.every(({ status, deaf }) => status === 'up' && !deaf);
    if (!areAllUp || world.cuts.length > 0 || world.held.length > 0) return;
    const busy = world.clerks.filter(({ state }) => state?.context.operation);
    // A client that asks only a follower waits for ever.
    if (busy.some(({ state }) => state?.context.servers.length === 1)) return;
    expect({ busy: busy.length, queued: countQueuedCalls(world) }).toEqual({ busy: 0, queued: 0 });
  },
  async 'a fault repairs no link'(tab, [, n]) {
    const { cuts } = tab.state().snapshot.world;
    await perform(tab, n < 6 ? 'isolate' : 'cutLink', n);
    expect(tab.state().snapshot.world.cuts).toEqual(expect.arrayContaining([...cuts]));
  },
  async 'no link or file holds what Undo took back'(tab, action) {
    tab.session.playback.setKeepSending(false);
    // These end a visit, whose picture a file would name.
    if (['put', 'done', 'experiment'].includes(action[0])) tab.session.visits.goBack();
    const read = () => [decodePath(share(tab)), recordFile(tab.session).text];
    const before = read();
    if (!(await act(tab, action))) return;
    await perform(tab, 'undo');
    expect(read()).toEqual(before);
  },
  async 'a saved file holds the whole run, and opens at its moment'(tab) {
    const opened = await openSavedFile(tab);
    const { length, eventIndex } = tab.state();
    expect(opened.state().eventIndex).toBe(eventIndex);
    for (let i = opened.state().length; i < length; i++) {
      opened.session.playback.seek(i);
      opened.session.playback.step();
    }
    const [saved, own] = [opened, tab].map(({ session }) => session.record.snapshotAt(length));
    expect(digestWorld(saved)).toBe(digestWorld(own));
  },
};

const getMode = ({ state }: Page) => [state().handBackTo, state().handBackTo && state().picture];

const HAND_LAWS: Record<string, Law> = {
  'Undo restores who is the network': undoRestores((tab) => tab.state().handBackTo),
  'a reload keeps who is the network': reloadKeeps(getMode),
  async 'a link, an embed and a file keep who is the network'(tab) {
    const embeds = await getEmbedChoices(tab.session);
    const embed = embeds.find(({ options }) => options.includes('run='));
    for (const hash of [encodePlaceLink(tab.session).hash.slice(1), embed.options]) {
      const opened = await openTestPage(hash);
      expect([getMode(opened), getMoment(opened)]).toEqual([getMode(tab), getMoment(tab)]);
    }
    expect(getMode(await openSavedFile(tab))).toEqual(getMode(tab));
  },
  async 'while the user is the network, no move extends the run'(tab, _, more) {
    await perform(tab, 'takeOver');
    const { length } = tab.state();
    for (const [name, n] of more) if (name in MOVES) await perform(tab, name, n);
    await perform(tab, 'wait');
    expect(tab.state().length).toBe(length);
  },
};

const EDITOR_LAWS: Record<string, Law> = {
  async 'a draft holds all that was typed, also after Present lesson'(tab, [, n]) {
    await perform(tab, 'notes', n);
    const texts = getTexts(tab);
    const id = tab.session.drafts.store.getState().openId;
    if (n % 2 === 0) {
      for (const view of ['stage', 'write'] as const) {
        tab.session.layout.setState({ view });
        await perform(tab, 'wait');
      }
      expect([tab.session.drafts.store.getState().openId, getTexts(tab)]).toEqual([id, texts]);
    }
    await tab.rest();
    expect(getTexts(await openOtherTab(`#view=write&draft=${id}`))).toEqual(texts);
  },
  async 'a draft that is reopened and changed is one draft, and leaves the page as it is now'(
    first,
    action,
  ) {
    await perform(first, 'caption');
    await first.rest();
    const count = first.session.drafts.store.getState().all.length;
    const { openId } = first.session.drafts.store.getState();
    const tab = await openOtherTab(`#view=write&draft=${openId}`);
    if (action[0] in EDITS) await perform(tab, ...action);
    await perform(tab, 'caption', 1);
    tab.session.layout.setState({ view: 'sandbox' });
    await tab.rest();
    const { all } = tab.session.drafts.store.getState();
    expect([all.length, all[0].id]).toEqual([count, openId]);
    const captions = readLesson(tab).slides.flatMap(({ text }) => text || []);
    const [embed] = await getEmbedChoices(tab.session);
    const copies = [
      (await openTestPage(embed.options)).state().scenario,
      (await openTestPage(`run=${share(tab)}`)).state().scenario,
      recordFile(tab.session).scenario,
      getDeck(tab.session).slides[0].scenario,
      JSON.parse(all[0].text),
    ];
    for (const { script } of copies) {
      const said = script.flatMap((step) => (step.verb === 'say' ? step.arg : (step.say ?? [])));
      expect(said.map((say) => say.text ?? say)).toEqual(captions);
    }
  },
  async 'a new run keeps the typed title'(tab, [, n]) {
    await perform(tab, 'title', n);
    const { title } = getTexts(tab);
    await perform(tab, n % 2 === 0 ? 'newRun' : 'startOver');
    expect(getTexts(tab).title).toBe(title);
  },
  async 'another client keeps the slides'(tab) {
    const texts = getTexts(tab);
    await perform(tab, 'addClient');
    expect(getTexts(tab)).toEqual(texts);
  },
};

const EXERCISE_LAWS: Record<string, Law> = {
  'a reload keeps the attempt': reloadKeeps((tab) => [getRun(tab), getMoment(tab)]),
  async 'a link to an attempt opens at the same event and digest'(tab, ...rest) {
    await makeAttempt(tab, rest[0][1]);
    for (const law of Object.values(LINK_LAWS)) await law(tab, ...rest);
  },
  async 'no link or file holds a move that was taken back'(tab) {
    const { eventIndex } = tab.state();
    if (!tab.session.exercise.getAttempt()) return;
    expect(decodePath(share(tab)).length).toBeLessThanOrEqual(eventIndex);
    expect(recordFile(tab.session).ending.eventIndex).toBeLessThanOrEqual(eventIndex);
  },
  async 'no control erases an attempt, or adds to it'(tab, [, n], more) {
    const attempt = await makeAttempt(tab, n);
    const count = listStored().length;
    for (const step of more) await perform(tab, ...step);
    await tab.rest();
    expect(listStored()).toHaveLength(count);
    const later = await openOtherTab('#view=home');
    await later.session.screens.showRun(attempt.id);
    // Start over is the only one that takes an Undo.
    if (getPath(later).deviations.length === 0) later.session.exercise.undo();
    expect(getPath(later).deviations).toEqual(attempt.actions);
    expect(later.session.exercise.getAttempt()).not.toBeNull();
  },
  async 'the bare address returns to an attempt, and its exercise offers it'(tab, [, n]) {
    const { actions } = await makeAttempt(tab, n);
    const { exercise } = tab.session.exercise.getAttempt();
    expect(getPath(await openOtherTab('')).deviations).toEqual(actions);
    const start = { deviations: [], length: exercise.setup.length };
    const anew = await openOtherTab(
      `#view=stage&run=${encodeHomeworkLink(exercise.run.scenario, start).text}`,
    );
    expect(getPath(anew).deviations).toEqual([]);
    await perform(anew, 'continueAttempt');
    expect([getPath(anew).deviations, anew.state().problem]).toEqual([actions, null]);
  },
  async 'no link or file holds a solution that is being shown'(tab, [, n]) {
    await makeAttempt(tab, n);
    await perform(tab, 'solution', 3);
    expect(getPath(tab).deviations).not.toEqual([]);
    expect(decodePath(share(tab)).deviations).toEqual([]);
    expect(recordFile(tab.session).scenario.script).toEqual(tab.state().scenario.script);
  },
};

/** Goes to the exercise from wherever the tab is, and makes a move or two of the student's own. */
async function makeAttempt(tab: Tab, n: number) {
  const { order, lessonPlayer, exercise, sharing } = tab.session;
  const last = order.getState()?.slides.findLastIndex(({ scenario }) => scenario?.challenge);
  lessonPlayer.goToSlide(last ?? Infinity);
  exercise.startOver();
  for (let i = 0; i <= n % 2; i++) await perform(tab, 'deliverInExercise', n);
  await tab.rest();
  return {
    id: sharing.listRuns().find(({ isOpen }) => isOpen).id,
    actions: getPath(tab).deviations,
  };
}

const EXERCISE = JSON.stringify({
  format: 'paxoscope/1',
  title: 'Get fig chosen',
  cluster: { protocol: 'basic', edition: 3, peers: 3, delivery: 'manual' },
  script: [
    { say: 'Nothing is chosen.' },
    { start: { peer: 'S1', seq: 0, value: 'fig' } },
    { say: 'Get fig chosen.' },
  ],
  challenge: {
    goal: { chosen: { slot: 0, value: 'fig' } },
    allow: ['deliver'],
    solution: [
      { deliver: { kind: 'prepare', to: 'S3' } },
      { deliver: { kind: 'promise' } },
      { deliver: { kind: 'accept', to: 'S3' } },
    ],
  },
});

/** A screen, what the user does there, and its laws. */
interface Setting {
  readonly name: string;
  open(): Promise<Tab>;
  readonly actions: readonly object[];
  readonly moves: object;
  readonly others: object;
  /** Sequences that all else builds on, which therefore come more often. */
  readonly common: readonly (readonly Step[0][])[];
  readonly laws: Record<string, Law>;
}

const SETTINGS: readonly Setting[] = [
  ...['basic', 'multi', 'pmmc'].flatMap((protocol): Setting[] => [
    {
      name: `the sandbox with ${protocol}`,
      open: () => openTab(`#view=sandbox&protocol=${protocol}`),
      actions: [ACTIONS],
      moves: MOVES,
      others: { ...OTHERS, writeOnExperiment: undefined },
      common: [
        ['put', 'end'],
        ['put', 'end', 'put', 'end', 'visit'],
        ['put', 'end', 'clickArrow'],
      ],
      laws: {
        ...UNDO_LAWS,
        ...RELOAD_LAWS,
        ...STORAGE_LAWS,
        ...DELETION_LAWS,
        ...LINK_LAWS,
        ...SANDBOX_LAWS,
      },
    },
    {
      name: `the editor with ${protocol}`,
      async open() {
        const tab = await openTab(`#view=sandbox&protocol=${protocol}`);
        await tab.session.screens.showEditor();
        return tab;
      },
      actions: [EDITS, EDITS, { ...ACTIONS, experiment: undefined }],
      moves: MOVES,
      // An experiment closes the editor.
      others: { ...OTHERS, keepSending: undefined, endDuel: undefined },
      common: [
        ['put', 'end', 'caption'],
        ['stepBack', 'caption', 'question'],
        ['writeOnExperiment', 'question'],
      ],
      laws: { ...UNDO_LAWS, ...RELOAD_LAWS, ...STORAGE_LAWS, ...DELETION_LAWS, ...EDITOR_LAWS },
    },
  ]),
  {
    name: 'the Paxos library alone',
    async open() {
      const tab = await openTab('#view=sandbox');
      openNewRun(tab.session, LIBRARY_OPTIONS);
      return tab;
    },
    actions: [ACTIONS, { put: true, ...LIBRARY_ACTIONS }],
    moves: { ...MOVES, ...LIBRARY_MOVES },
    others: { ...OTHERS, writeOnExperiment: undefined },
    common: [
      ['put', 'end', 'done'],
      ['put', 'end', 'pickCaller', 'put', 'end', 'visit'],
      ['put', 'end', 'status'],
    ],
    laws: {
      ...UNDO_LAWS,
      ...RELOAD_LAWS,
      ...STORAGE_LAWS,
      ...DELETION_LAWS,
      ...LINK_LAWS,
      ...SANDBOX_LAWS,
    },
  },
  {
    name: 'Be the network with multi',
    async open() {
      const tab = await openTab('#view=sandbox&protocol=multi');
      await perform(tab, 'takeOver');
      return tab;
    },
    actions: [ACTIONS, HAND_ACTIONS],
    moves: MOVES,
    others: { ...OTHERS, ...HAND_MOVES, writeOnExperiment: undefined, endDuel: undefined },
    common: [
      ['put', 'deliverWaiting', 'deliverWaiting', 'pressCard'],
      ['put', 'letItPlay', 'wait', 'takeOver'],
      ['setUpLog', 'pressCard', 'deliverWaiting'],
    ],
    laws: {
      ...UNDO_LAWS,
      ...RELOAD_LAWS,
      ...STORAGE_LAWS,
      ...LINK_LAWS,
      ...SANDBOX_LAWS,
      ...HAND_LAWS,
    },
  },
  {
    name: 'a log that was set up',
    async open() {
      const tab = await openTab('#view=sandbox');
      await perform(tab, 'setUpLog', 4);
      return tab;
    },
    actions: [ACTIONS, ACTIONS, LOG_ACTIONS],
    moves: MOVES,
    others: { ...OTHERS, writeOnExperiment: undefined },
    common: [
      ['end', 'clickArrow'],
      ['end', 'setUpLog', 'end'],
      ['put', 'end', 'startOver', 'takeOffer'],
    ],
    laws: {
      ...UNDO_LAWS,
      ...RELOAD_LAWS,
      ...STORAGE_LAWS,
      ...DELETION_LAWS,
      ...LINK_LAWS,
      ...SANDBOX_LAWS,
    },
  },
  ...Object.entries({
    'an exercise from a file': async () => {
      const tab = await openTab('#view=home');
      await tab.session.scenarios.openText(EXERCISE);
      return tab;
    },
    'an exercise of the course': () => openTab('#view=stage&scenario=course/04-backoff&slide=16'),
  }).map(([name, open]) => ({
    name,
    open,
    actions: [EXERCISE_CONTROLS],
    moves: EXERCISE_CONTROLS,
    others: EXERCISE_MOVES,
    common: [['nextSlide', 'deliverInExercise']],
    laws: EXERCISE_LAWS,
  })),
];

/** Each table is equally likely. */
const stepsOf = (...tables: readonly object[]): fc.Arbitrary<readonly [UseName, number]> =>
  fc.tuple(
    fc.oneof(
      ...tables.map((table) =>
        fc.constantFrom(
          ...Object.entries(table).flatMap(([name, use]) => (use ? (name as UseName) : [])),
        ),
      ),
    ),
    fc.nat(11),
  );

function check(
  { open, actions, moves, others, common }: Setting,
  law: Law,
  numRuns: number,
  maxLength: number,
) {
  const sequences = fc.oneof(
    { arbitrary: fc.tuple(stepsOf(...actions, moves, others)), weight: 9 },
    {
      arbitrary: fc.constantFrom(...common).map((names) => names.map((name, n): Step => [name, n])),
      weight: 3,
    },
    { arbitrary: fc.constant<Step[]>([['reload', 0]]), weight: 1 },
  );
  const steps = fc.array(sequences, { maxLength, size: 'max' }).map((all) => all.flat());
  const more = fc.array(stepsOf(...actions, moves), { maxLength: 5 });
  const undo = { undo: true };
  const turn = fc.tuple(
    fc.constantFrom(0, 1),
    stepsOf(
      ...actions,
      moves,
      others,
      undo,
      undo,
      { reload: true, deliverEvents: true },
      TAB_STEPS,
      TAB_STEPS,
    ),
  );
  const turns = fc.array(turn, { maxLength: 2 * maxLength, size: 'max' });
  return fc.assert(
    fc.property(steps, stepsOf(...actions), more, turns, async (steps, action, more, turns) => {
      freeStorage();
      localStorage.clear();
      let tab = await open();
      for (const [name, n] of steps) {
        if (name === 'reload') tab = await reload(tab);
        else await perform(tab, name, n);
      }
      await law(tab, action, more, turns);
    }),
    { numRuns },
  );
}

const FULL_RUNS = Number(process.env.LAW_RUNS ?? 25);

describe.each(SETTINGS.map((setting) => [setting.name, setting] as const))(
  'in %s',
  (_, setting) => {
    for (const [name, law] of Object.entries(setting.laws))
      test(name, { tags: ['slow'] }, () => check(setting, law, scaleCount(FULL_RUNS), 10));
  },
);

// Every law once, on the first setting that has it.
const QUICK = new Map(
  SETTINGS.toReversed().flatMap((setting) =>
    Object.entries(setting.laws).map(
      ([name, law]) => [name, () => check(setting, law, 3, 4)] as const,
    ),
  ),
);
test.each([...QUICK])('a quick sample: %s', (_, run) => run());
