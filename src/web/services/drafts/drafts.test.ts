// @vitest-environment happy-dom
import { beforeEach, describe, expect, test } from 'vitest';
import { getDraftForBranch, getDraftSlides } from '#engine/history/lessonDraft';
import { createEmptyQuestion, createEmptySlide } from '#engine/session/drafts/editDraft';
import { setDraftSlide, setDraftStop } from '#engine/session/drafts/setDraftStop';
import { fakeSaving, fakeStorage } from '#testing/web/services/browser.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { perform, readLesson } from '#testing/web/startup/uses.testkit';
import { browserTabState } from '../../startup/browserTabState.ts';

import { describeLeftOut } from './leftOut.ts';

/** A tab on this local storage. */
async function tabAt(address: string, local = fakeStorage(), outside = {}, tab = fakeStorage()) {
  const drafts = fakeSaving(local, tab);
  const page = await openTestPage(address, { saving: drafts, ...outside });
  const { session, state } = page;
  const edit = (change) =>
    session.draft.setState((draft) => change(draft, session.record.getCaptionedBranch()), true);
  return {
    ...page,
    ...drafts,
    async wait() {
      await null;
      drafts.wait();
    },
    local,
    tab,
    /** Rewords the slide at the cursor, or adds one. */
    type: (text: string) =>
      edit((draft, captioned) => {
        const lesson = getDraftSlides(draft, captioned);
        const { eventIndex } = state();
        const slide =
          lesson.find((one) => one.eventIndex === eventIndex) ??
          createEmptySlide(lesson, eventIndex);
        return setDraftSlide(draft, captioned, { ...slide, text });
      }),
    head: (change: object) =>
      edit((draft, captioned) => ({ ...getDraftForBranch(draft, captioned), ...change })),
    list: () => session.drafts.store.getState().all,
    openId: () => session.drafts.store.getState().openId,
    slides: () =>
      getDraftSlides(session.draft.getState(), session.record.getCaptionedBranch()).map(
        ({ text }) => text,
      ),
  };
}

async function introductionWith(text: string, local = fakeStorage()) {
  const tab = await tabAt('view=write&scenario=introduction', local);
  tab.session.playback.goToEnd();
  tab.session.lesson.goToSlide(0);
  tab.type(text);
  return tab;
}

const keeping = (text: string) => ({
  tabState: { load: () => text, save() {}, onIdle() {} },
});

describe('a draft', () => {
  test('survives opening another lesson at once, and the original stays as it was', {
    tags: ['slow'],
  }, async () => {
    const tab = await introductionWith('My words');
    const slides = tab.slides();
    await tab.session.scenarios.openById('multi/hole-takeover');
    expect(tab.list()).toMatchObject([{ slides: 8, isSaved: true }]);
    await tab.session.scenarios.openById('introduction');
    expect(tab.state().lesson.text).not.toBe('My words');
    await tab.session.drafts.open(tab.list()[0].id);
    expect(tab.slides()).toEqual(slides);
    expect(tab.session.layout.getState().view).toBe('write');
  });

  test('survives closing the tab at once', async () => {
    const tab = await introductionWith('My words');
    expect(tab.asksOnClosing()).toBe(false);
    const next = await tabAt(`draft=${tab.openId()}`, tab.local);
    expect(next.state().lesson.text).toBe('My words');
    expect(next.session.layout.getState().view).toBe('write');
  });

  test('is not made by reading or experimenting', async () => {
    const tab = await tabAt('view=write&scenario=introduction');
    tab.session.playback.goToEnd();
    tab.session.actions.perform({ type: 'crash', node: 2 }, '');
    tab.asksOnClosing();
    expect(tab.list()).toEqual([]);
  });

  test('stays one draft when it is presented, reopened and edited again', async () => {
    const tab = await introductionWith('First');
    const id = tab.openId();
    tab.session.layout.setState({ view: 'stage' });
    await expect.poll(() => tab.state().scenarioId).toBeNull();
    tab.session.layout.setState({ view: 'write' });
    await expect.poll(() => tab.state().scenarioId).toBe('introduction');
    tab.type('Second');
    await tab.session.scenarios.openById('opening');
    await tab.session.drafts.open(id);
    expect(tab.slides()[0]).toBe('Second');
    tab.head({ title: 'Mine', summary: '' });
    await tab.wait();
    expect(tab.state().problem).toBeNull();
    expect(tab.list()).toMatchObject([{ id, title: 'Mine', slides: 8 }]);
  });

  test.each(['opening', 'multi/hole-takeover', 'pmmc/lease', 'life-of-an-append'])(
    'based on %s has its own copy of that lesson',
    { tags: ['slow'] },
    async (id) => {
      const tab = await tabAt(`view=write&scenario=${id}`);
      tab.session.playback.goToEnd();
      tab.type('Mine');
      const draftId = tab.openId();
      tab.asksOnClosing();
      const later = await tabAt(`draft=${draftId}`, tab.local);
      expect([later.state().scenarioId, later.openId()]).toEqual([null, draftId]);
      expect(later.slides()).toEqual(tab.slides());
    },
  );

  test.each([
    ['just written', false],
    ['reopened', true],
  ])('%s stays one draft, with the slides of both branches', async (_, isReopened) => {
    const tab = await introductionWith('Start');
    tab.session.playback.goToEnd();
    tab.type('On the first branch');
    if (isReopened) await tab.session.drafts.open(tab.openId());
    tab.session.playback.seek(1);
    tab.session.actions.perform({ type: 'crash', node: 2 }, '');
    await null;
    expect(tab.state().toast.text).toMatch(/later slides stay on the previous branch/);
    tab.type('On the second branch');
    await tab.wait();
    expect(tab.list().map(({ text }) => text.match(/On the \w+ branch/g))).toEqual([
      ['On the second branch'],
    ]);
    const later = await tabAt(`draft=${tab.openId()}`, tab.local);
    later.session.branches.show(0);
    expect(later.slides()).toContain('On the first branch');
  });

  test('wins over an older saved session on reload', async () => {
    const tab = await introductionWith('Older');
    const { text } = tab.session.sharing.share();
    tab.type('Newer');
    tab.asksOnClosing();
    const reloaded = await tabAt(`draft=${tab.openId()}`, tab.local, keeping(text));
    expect(reloaded.slides()[0]).toBe('Newer');
  });

  test('that cannot be recorded reports an error and keeps its last version', async () => {
    const tab = await introductionWith('Good');
    await tab.wait();
    tab.type('x'.repeat(10_001));
    await tab.wait();
    expect(tab.state().problem?.title).toContain('are not saved');
    expect(tab.list()[0].text).toContain('Good');
  });

  test('stays deleted while the run goes on, and leaves the others alone', async () => {
    const other = await introductionWith('Other');
    await other.wait();
    const tab = await introductionWith('Doomed', other.local);
    const id = tab.openId();
    await tab.wait();
    tab.session.sharing.deleteRuns(tab.list().filter((draft) => draft.id === id));
    tab.session.playback.goToEnd();
    tab.session.actions.perform({ type: 'crash', node: 2 }, '');
    tab.asksOnClosing();
    expect(tab.list().map(({ id }) => id)).toEqual([other.openId()]);
    const later = await tabAt(`draft=${id}`, tab.local);
    expect(later.state().problem?.title).toBe('This draft is not in this browser');
  });

  test('that is damaged in the storage does not hide the others', async () => {
    const tab = await introductionWith('Mine');
    tab.local.setItem('paxoscope.draft.bad', '{"title":');
    await tab.wait();
    expect(tab.list()).toHaveLength(1);
  });
});

test('a draft of an experiment keeps its unfinished question in a new tab, and stays one draft', async () => {
  const tab = await tabAt('view=sandbox');
  await perform(tab, 'experiment', 1);
  await perform(tab, 'end');
  await tab.session.screens.showEditor();
  await perform(tab, 'question', 3);
  await tab.wait();
  const next = await tabAt(`view=write&draft=${tab.openId()}`, tab.local);
  expect(readLesson(next).questions).toMatchObject([{ question: 'Question 3' }]);
  next.type('More');
  await next.wait();
  expect(next.list()).toHaveLength(1);
});

test('two tabs that edit one draft keep both versions', async () => {
  const first = await introductionWith('Shared');
  await first.wait();
  const second = await tabAt(`draft=${first.openId()}`, first.local);
  second.type('Second tab');
  await second.wait();
  first.type('First tab');
  await first.wait();
  expect(first.state().toast?.text).toContain('another tab');
  expect(first.list().map(({ text }) => /\w+ tab/.exec(text)?.[0])).toEqual([
    'First tab',
    'Second tab',
  ]);
});

describe('when storage is full', () => {
  test('the tab keeps the latest version, closing asks for confirmation, and freeing storage saves it', async () => {
    const tab = await introductionWith('Fits');
    await tab.wait();
    tab.local.isFull = true;
    for (const text of ['Does not', 'Does not fit']) {
      tab.type(text);
      await tab.wait();
    }
    expect(tab.list()).toMatchObject([{ isSaved: false }]);
    expect((await tabAt(`draft=${tab.openId()}`, tab.local)).slides()[0]).toBe('Fits');
    expect(tab.asksOnClosing()).toBe(true);

    const reloaded = await tabAt(`draft=${tab.openId()}`, tab.local, {}, tab.tab);
    expect(reloaded.slides()[0]).toBe('Does not fit');
    tab.local.isFull = false;
    reloaded.session.sharing.saveNow();
    expect(reloaded.list()).toMatchObject([{ id: tab.openId(), isSaved: true }]);
    expect(reloaded.asksOnClosing()).toBe(false);
  });

  test('or unavailable, the draft can still be reopened in this tab', async () => {
    const tab = await tabAt('view=write&scenario=introduction', null, {}, null);
    tab.type('In memory');
    await tab.session.scenarios.openById('opening');
    expect(tab.list()).toMatchObject([{ isSaved: false }]);
    await tab.session.drafts.open(tab.list()[0].id);
    expect(tab.slides()[0]).toBe('In memory');
  });
});

describe('the saved session', () => {
  const outside = { tabState: { ...browserTabState, onIdle() {}, onPageHide() {} } };
  const sessionWith = async (text: string) =>
    (await (await introductionWith(text)).session.sharing.share()).text;

  beforeEach(() => {
    localStorage.clear();
    sessionStorage.clear();
  });

  test('of an earlier release gives up its lesson as a draft, once', async () => {
    localStorage.setItem('paxoscope.session', await sessionWith('From before'));
    const tab = await tabAt('scenario=multi/hole-takeover', fakeStorage(), outside);
    await tab.session.drafts.open(tab.list()[0].id);
    expect(tab.slides()).toHaveLength(8);
    expect(tab.slides()[0]).toBe('From before');
    tab.session.sharing.deleteRuns(tab.list());
    expect((await tabAt('scenario=opening', tab.local, outside)).list()).toEqual([]);
  });

  test('of this release does not bring a deleted draft back', async () => {
    const tab = await tabAt('view=write&scenario=introduction', fakeStorage(), outside);
    tab.type('Deleted');
    tab.session.layout.setState({ view: 'stage' });
    await expect.poll(() => tab.state().scenarioId).toBeNull();
    tab.asksOnClosing();
    expect((await tabAt('scenario=opening', fakeStorage(), outside)).list()).toEqual([]);
  });
});

test('the sandbox shows a lesson’s captions as they were edited', async () => {
  const tab = await introductionWith('My words');
  tab.session.layout.setState({ view: 'sandbox' });
  const shown = tab.slides().map((_, slide) => {
    tab.session.lesson.goToSlide(slide);
    return tab.state().lesson.text;
  });
  expect(shown).toEqual(tab.slides());
});

test('an unknown value in the stored view does not hide a draft', async () => {
  const tab = await introductionWith('Mine');
  await tab.wait();
  const key = `paxoscope.draft.${tab.openId()}`;
  const stored = JSON.parse(tab.local.getItem(key));
  for (const change of [
    { position: { slide: 0, caption: 'later' } },
    {
      position: 'later',
      drawing: [],
      speed: 'fast',
      requestOptions: { sender: 'all' },
      kind: 'later',
    },
  ]) {
    tab.local.setItem(key, JSON.stringify({ ...stored, ...change }));
    const later = await tabAt(`draft=${tab.openId()}`, tab.local);
    expect([later.list().length, later.slides()[0]]).toEqual([1, 'Mine']);
  }
});

test('a draft says what its file leaves out, and why', async () => {
  const tab = await tabAt('view=sandbox');
  await tab.session.screens.showEditor();
  for (const name of ['put', 'end', 'caption']) await perform(tab, name);
  expect(describeLeftOut(tab.session)).toBeUndefined();
  const question = {
    ...createEmptyQuestion(readLesson(tab).slide),
    question: 'Why?',
    options: ['So', ''],
    answer: 0,
  };
  const { draft, branch } = readLesson(tab);
  tab.session.draft.setState(setDraftStop(draft, branch, question), true);
  for (const name of ['stepBack', 'notes']) await perform(tab, name, 5);
  await tab.wait();
  expect(tab.list()[0].leftOut).toBe(
    'Slide 1 is left out, because it has no caption. A question of slide 2 is left out, because it has only one option.',
  );
  await perform(tab, 'clickServer');
  expect(describeLeftOut(tab.session)).toContain('on the branch “main” is left out');
});
