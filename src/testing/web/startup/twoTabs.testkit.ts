/*
 * Drives two tabs that share one local storage. A tab gets its storage events only in an explicit
 * `deliverEvents` step, so they come late or never. The checks read the raw storage, and not the
 * page's own lists.
 */

import { expect } from 'vitest';
import { decodeRunLink } from '#engine/scenario/sharing/link/codec';
import { hasUnsavedWork } from '../../../web/services/saving/runSaver.ts';
import { decodeBranches } from '../../../web/services/saving/storedBranches.ts';
import { selectionTargetSchema } from '../../../web/services/url/sessionLink.ts';
import {
  deliverEvents,
  erase,
  fillStorage,
  openOtherTab,
  reload,
  type Tab,
} from './tab.testkit.ts';
import { perform, readLesson, type UseName } from './uses.testkit.ts';

/**
 * The steps that a user or the browser can take with a tab as a whole, as opposed to the actions on
 * its screen (`UseName`).
 */
export const TAB_STEPS = {
  reload: true,
  deliverEvents: true,
  /** Opens the list of saved runs and drafts. Later steps can make that list out of date. */
  openList: true,
  deleteRow: true,
  erase: true,
  back: true,
  /**
   * Types a recognizable secret, so that the checks can find any trace of it after *Erase
   * everything*.
   */
  typeSecret: true,
  /** Closes the tab, and opens the app's address without a hash in a new tab. */
  openAnew: true,
  /** Makes local storage refuse anything more, or frees it again if it is full. */
  toggleFullStorage: true,
  /** Presses *Keep this version*, if the tab offers it. */
  keepVersion: true,
};

/** Which of the two tabs acts, and what it does. */
export type Turn = readonly [tab: 0 | 1, step: readonly [UseName | keyof typeof TAB_STEPS, number]];

interface Seat {
  tab: Tab;
  /** How many times *Erase everything* had been used when this tab's page was loaded. */
  erasures: number;
  rows: readonly { id: string; revision: string | null; isSaved: boolean }[];
  /** The items of `listStoredActions` that this tab has stored. */
  made: Set<string>;
}

/**
 * The base of the secrets that tests type in order to check *Erase everything*. A secret is this
 * number plus the count of erasures before its page was loaded.
 */
const SECRET = 7700;

/** Frees local storage again while a step has filled it. A sequence that fails leaves it set. */
let freeStorage: (() => void) | null = null;

const readRecords = () =>
  new Map(
    Object.entries(localStorage).flatMap(([key, text]) => {
      const id = /^paxoscope\.(?:run|draft)\.(.+)/.exec(key)?.[1];
      return id ? [[id, JSON.parse(text)] as const] : [];
    }),
  );

function decodeLink(text = '') {
  const decoded = decodeRunLink(text, selectionTargetSchema);
  return decoded.ok ? decoded.link : null;
}

const decodeActions = (text: string) => decodeLink(text)?.path.deviations ?? null;

const getActions = ({ session }: Tab) => session.record.getCurrentRun().path.deviations;
const getCaptions = (tab: Tab) =>
  tab.session.draft.getState() ? readLesson(tab).slides.flatMap(({ text }) => text || []) : [];

/**
 * Returns the user's actions on each branch of a saved run. All branches are needed, because the
 * tab that viewed the run last decides which one is stored as the run's link.
 */
function listBranchActions({ run, branches }: { run: string; branches: string }) {
  const path = { deviations: decodeActions(run) ?? [], length: 0 };
  return decodeBranches(branches, undefined, path).tree.entries.map(({ path }) => path.deviations);
}

const isMarked = ({ session }: Tab) => hasUnsavedWork(session.sharing.saving.getState(), {});

/**
 * Expects that a record in local storage has the typed log, the actions and the captions that the
 * tab shows, or else that the tab marks them as not saved and asks before it closes.
 */
function expectStoredOrMarked(tab: Tab): void {
  const [actions, captions] = [getActions(tab), getCaptions(tab)];
  const { scenario, undoable } = tab.state();
  const typedLog = JSON.stringify(scenario.playback?.typedLog);
  const hasWork = typedLog || captions.length > 0 || (undoable > 0 && actions.length > 0);
  if (!hasWork || tab.shown().view === 'home') return;
  if (isMarked(tab)) {
    expect(tab.saving.asksOnClosing(), 'whether a marked tab asks on closing').toBe(isMarked(tab));
    return;
  }
  const matches = [...readRecords().values()].filter(
    ({ run, text, edits }) =>
      JSON.stringify(decodeLink(run)?.source.scenario?.playback?.typedLog) === typedLog &&
      captions.every((caption) =>
        `${text} ${JSON.stringify(edits)}`.includes(JSON.stringify(caption).slice(1, -1)),
      ),
  );
  const stored = matches.flatMap(listBranchActions).map((one) => one.slice(0, actions.length));
  expect(stored, 'what is shown without a mark').toContainEqual(actions);
}

/**
 * Returns each action of each stored run, as its run's id and its JSON. Deliveries are left out,
 * because playing PMMC adds some that are not the user's.
 */
const listStoredActions = () =>
  [...readRecords()].flatMap(([id, record]) =>
    listBranchActions(record)
      .flat()
      .filter(({ happening }) => happening.type !== 'deliver')
      .map((action) => `${id} ${JSON.stringify(action)}`),
  );

/**
 * Finds the test's typed secrets in a tab, its history and the storage. For each, it returns how
 * many times *Erase everything* had been used before the secret's page was loaded.
 */
function listSecrets(tab: Tab): readonly number[] {
  const stored = [localStorage, tab.ownStorage].flatMap((storage) => Object.values(storage)).join();
  const links = [...stored.matchAll(/"run":"([^"]+)"/g)].map(([, link = '']) =>
    decodeActions(link),
  );
  const all =
    stored + JSON.stringify([links, tab.history.states(), getActions(tab), getCaptions(tab)]);
  return [...all.matchAll(/(?:"v|=v|Caption )(77\d\d)\b/g)].map(([, n]) => Number(n) - SECRET);
}

/**
 * Opens a second tab on the first tab's run, plays the turns, and checks the invariants of saving
 * and erasing after each.
 * @param read returns everything about a tab that a reload must preserve
 */
export async function driveTwoTabs(
  first: Tab,
  turns: readonly Turn[],
  read: (tab: Tab) => unknown,
): Promise<void> {
  let erasures = 0;
  freeStorage?.();
  freeStorage = null;
  const seat = (tab: Tab, made = new Set<string>()): Seat => ({ tab, erasures, rows: [], made });

  async function typeSecret({ tab, erasures }: Seat): Promise<void> {
    const isEditor = tab.shown().view === 'write';
    await perform(tab, isEditor ? 'caption' : 'put', SECRET + erasures);
  }

  function listRows({ session }: Tab) {
    return [...session.sharing.listRuns(), ...session.drafts.store.getState().all];
  }

  function expectHome(tab: Tab): Seat {
    expect(tab.shown().view, 'the screen after an erasure').toBe('home');
    return seat(tab);
  }

  /** Performs one step in a tab, and returns that tab's `Seat` afterwards. */
  async function take(own: Seat, [name, n]: Turn[1]): Promise<Seat> {
    const { tab } = own;
    const isErased = own.erasures < erasures;
    switch (name) {
      case 'reload': {
        const before = read(tab);
        const reloaded = await reload(tab);
        if (isErased) return expectHome(reloaded);
        if (tab.shown().view !== 'home') expect(read(reloaded), 'after a reload').toEqual(before);
        return seat(reloaded, own.made);
      }
      case 'deliverEvents': {
        const next = await deliverEvents(tab);
        if (isErased) return expectHome(next);
        expectStoredOrMarked(tab);
        return own;
      }
      case 'toggleFullStorage':
        freeStorage?.();
        freeStorage = freeStorage ? null : fillStorage(40 * n);
        return own;
      case 'keepVersion':
        for (const { id } of tab.session.sharing.saving.getState().held)
          tab.session.sharing.keepVersion(id);
        return own;
      case 'erase':
        erasures++;
        return expectHome(await erase(tab));
      case 'openAnew':
        tab.close();
        return seat(await openOtherTab(''));
      case 'openList':
        return { ...own, rows: listRows(tab) };
      case 'deleteRow':
        deleteRow(own, n);
        return own;
      case 'back':
        if (tab.history.canGo(-1)) await tab.navigate(() => tab.history.go(-1));
        return own;
      default:
        if (tab.shown().view === 'home') await tab.session.screens.showSandbox();
        await (name === 'typeSecret' ? typeSecret(own) : perform(tab, name, n));
        return own;
    }
  }

  /**
   * Deletes a row from the list of runs that the tab opened last, which may be out of date. Expects
   * that only the version which that row showed is removed.
   */
  function deleteRow(own: Seat, n: number): void {
    const rows = own.rows.length > 0 ? own.rows : listRows(own.tab);
    const row = rows[n % rows.length];
    if (!row) return;
    const before = readRecords();
    const isOpen = own.tab.session.sharing
      .listRuns()
      .some((run) => run.id === row.id && run.isOpen);
    const isOwn = isOpen || own.tab.session.drafts.store.getState().openId === row.id;
    own.tab.session.sharing.deleteRuns([row]);
    const gone = [...before].filter(([id]) => !readRecords().has(id));
    for (const [id, { revision }] of gone)
      expect([id, isOwn ? row.revision : revision], 'what Delete has removed').toEqual([
        row.id,
        row.revision,
      ]);
  }

  first.session.playback.setKeepSending(false);
  const seats = [seat(first)];
  await typeSecret(seats[0] as Seat);
  await first.rest();
  let storedActions = listStoredActions();
  for (const action of storedActions) seats[0]?.made.add(action);
  seats.push(seat(await openOtherTab('')));

  for (const [index, step] of turns) {
    const own = seats[index] as Seat;
    own.tab.focus();
    const [storage, ids] = [{ ...localStorage }, [...readRecords().keys()]];
    const { scenario, undoable } = own.tab.state();
    const next = await take(own, step);
    seats[index] = next;
    await next.tab.rest();
    if (next.erasures < erasures) {
      expect({ ...localStorage }, 'what a tab from before an erasure writes').toEqual(storage);
      continue;
    }
    expect(
      listSecrets(next.tab).filter((one) => one < erasures),
      'erased secrets',
    ).toEqual([]);
    if (step[0] !== 'deleteRow' && step[0] !== 'erase')
      expect([...readRecords().keys()], 'the records').toEqual(expect.arrayContaining(ids));
    const hasActed = next.tab.state().scenario === scenario && next.tab.state().undoable > undoable;
    if (hasActed) expect(next.tab.session.sharing.saving.getState().conflict ?? null).toBeNull();
    const earlier = storedActions;
    storedActions = listStoredActions();
    for (const action of storedActions) if (!earlier.includes(action)) next.made.add(action);
    if (step[0] === 'undo') {
      const others = earlier.filter((one) => !own.made.has(one));
      expect(storedActions, 'what other tabs made').toEqual(expect.arrayContaining(others));
    }
    expectStoredOrMarked(next.tab);
  }
  for (const { tab } of seats.filter((one) => one.erasures === erasures)) {
    const before = { ...localStorage };
    expectStoredOrMarked(await deliverEvents(tab));
    expect({ ...localStorage }, 'what an idle tab writes').toEqual(before);
  }
  freeStorage?.();
}
