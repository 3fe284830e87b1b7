import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { setDraftSlide } from '#engine/session/drafts/setDraftStop';
import { fakeHistory } from '#testing/web/services/browser.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { addClient } from '../../panels/key-value/addClient.ts';
import { parseUrlOptions } from './urlHash.ts';

async function tabAt(hash: string, history = fakeHistory(hash)) {
  const page = await openTestPage('', { history, link: parseUrlOptions(history.hash()) });
  const { session, state } = page;
  const shows = (id: string | null) => expect.poll(() => state().scenarioId).toBe(id);
  return { ...page, history, shows, layout: () => session.layout.getState() };
}

const INTRO = '#view=stage&scenario=introduction';
const FILE = readFileSync('public/scenarios/lost-decision.json', 'utf8');

describe('the address', () => {
  test('follows the lesson and the view, with an entry for each lesson and for leaving a slide', async () => {
    const { session, history } = await tabAt(`${INTRO}&theme=dark`);
    await session.scenarios.openById('multi/hole-takeover');
    await session.scenarios.openById('multi/hole-takeover');
    session.lessonPlayer.goToSlide(3);
    session.layout.setState({ view: 'bench' });
    expect(history.hashes()).toEqual([
      `${INTRO}&theme=dark`,
      '#view=stage&scenario=multi/hole-takeover&theme=dark',
      '#view=bench&scenario=multi/hole-takeover&theme=dark',
    ]);
  });

  test('opens the same cluster after a change of protocol', { tags: ['slow'] }, async () => {
    const { session, history, state } = await tabAt('#scenario=dslabs/d08-synchronous&seed=77');
    await session.scenarios.switchProtocol('multi', 'retry');
    expect((await tabAt(history.hash())).state().scenario).toEqual(state().scenario);
    expect(history.hashes()).toHaveLength(2);
  });

  test('names no lesson for a file, and stays when opening fails', async () => {
    const { session, history } = await tabAt(INTRO);
    await session.scenarios.openById('no-such-lesson');
    await session.scenarios.openText(FILE);
    expect(history.hashes()).toEqual([INTRO, '#view=stage']);
  });

  test('names the draft once something is written, and Back returns to it', async () => {
    const { session, history, state } = await tabAt('#view=write&scenario=introduction');
    const captioned = session.record.getCaptionedBranch();
    session.draft.setState(
      setDraftSlide(null, captioned, { ...captioned.slides[0], text: 'Mine' }),
      true,
    );
    const address = `#view=write&draft=${session.drafts.store.getState().openId}`;
    await session.scenarios.openById('opening');
    expect(history.hashes()).toEqual([address, '#view=bench&scenario=opening']);
    history.go(-1);
    await expect.poll(() => state().lesson.text).toBe('Mine');
    expect(history.hash()).toBe(address);
  });
});

describe('the address of a shared run', () => {
  async function openShared() {
    const sender = await tabAt('#view=sandbox');
    sender.session.actions.perform({ type: 'crash', node: 3 }, '');
    const link = `#view=sandbox&run=${sender.session.sharing.share().text}&theme=dark`;
    return { link, ...(await tabAt(link)) };
  }

  test('stays while the run is only looked at', async () => {
    const { session, history, link } = await openShared();
    session.playback.stepBack();
    session.playback.step();
    session.select({ kind: 'server', server: 1 });
    expect(history.hashes()).toEqual([link]);
  });

  test.each([
    ['an action', (session) => session.actions.perform({ type: 'crash', node: 2 }, '')],
    ['another client', (session) => void addClient(session)],
  ])('no longer names it after %s', async (_, change) => {
    const { session, history } = await openShared();
    change(session);
    expect(history.hashes()).toEqual(['#view=sandbox&theme=dark']);
  });

  test('is still what Back opens after a reload elsewhere', async () => {
    const { session, history } = await openShared();
    session.actions.perform({ type: 'crash', node: 2 }, '');
    await session.scenarios.openById('lost-decision');
    const { state } = await tabAt('', history);
    history.go(-1);
    await expect.poll(() => state().snapshot.world.nodes[2]?.status).toBe('crashed');
  });
});

describe('Back and Forward', () => {
  test('return to every slide, also where two share an event', { tags: ['slow'] }, async () => {
    const { session, history, state, shows } = await tabAt('#scenario=multi/hole-slides');
    for (let slide = 0; slide < state().lesson.slides; slide++) {
      session.lessonPlayer.goToSlide(slide);
      await session.scenarios.openById('lost-decision');
      history.go(-1);
      await shows('multi/hole-slides');
      await expect.poll(() => state().lesson.slide).toBe(slide);
    }
  });

  test('restore the user’s actions, the view and an opened file', async () => {
    const { session, history, state, shows, layout } = await tabAt(INTRO);
    await session.scenarios.openById('opening');
    session.playback.step();
    session.actions.perform({ type: 'crash', node: 2 }, '');
    const { snapshot } = state();
    await session.scenarios.openText(FILE);
    history.go(-1);
    history.go(-1);
    await shows('introduction');
    expect(layout().view).toBe('stage');
    history.go(1);
    await shows('opening');
    expect([state().snapshot.world, layout().view]).toEqual([snapshot.world, 'bench']);
    history.go(1);
    await shows(null);
    expect(history.hashes()).toHaveLength(3);
  });

  test('treat a playlist as one entry', { tags: ['slow'] }, async () => {
    const { session, history, state, shows } = await tabAt(INTRO);
    const slides = ['lost-decision', 'who-may-forget'].map((scenario) => ({ scenario, beat: 2 }));
    await session.scenarios.openText(
      JSON.stringify({ format: 'paxoscope-order/1', title: 'Lecture', beats: slides }),
    );
    session.lessonPlayer.goToSlide(1);
    expect(history.hashes()).toEqual([INTRO, '#view=stage']);
    history.go(-1);
    await shows('introduction');
    expect(session.order.getState()).toBeNull();
    history.go(1);
    await expect.poll(() => session.order.getState()?.at).toBe(1);
    expect(state()).toMatchObject({ scenarioId: 'who-may-forget', lesson: { slide: 1 } });
  });

  test('reach Home at the bare address after a reload', async () => {
    const { session, history } = await tabAt('');
    await session.scenarios.openById('lost-decision');
    const { layout } = await tabAt('', history);
    history.go(-1);
    await expect.poll(() => [history.hash(), layout().view]).toEqual(['', 'home']);
  });
});

describe('a link entered in the same tab', () => {
  test.each([
    '#view=stage&scenario=opening',
    '#view=stage&scenario=multi/kill-the-leader',
    '#view=stage&scenario=two-proposals',
    '#view=write&scenario=opening&paused',
    '#view=bench&full=timeline&scenario=multi/late-rejections',
    '#regions=cluster;log&scenario=opening&seed=3&paused&theme=dark',
    '#scenario=introduction',
  ])('opens as in a new tab: %s', async (hash) => {
    const seen = ({ state, layout }) => {
      const { scenario, eventIndex, playing, lesson, preferences } = state();
      const { view, full, columns } = layout();
      return { scenario, eventIndex, playing, lesson, preferences, view, full, columns };
    };
    const fresh = seen(await tabAt(hash));
    const tab = await tabAt('#scenario=try-it&full=log');
    expect(tab.state().playing).toBe(true);
    tab.history.enter(hash);
    await expect.poll(() => seen(tab)).toEqual(fresh);
    expect(tab.history.hash()).toBe(hash);
  });

  test('changes only the layout if it names nothing to open', async () => {
    const { session, history, state, layout } = await tabAt('#scenario=introduction');
    session.lessonPlayer.goToSlide(3);
    history.enter('#full=timeline');
    await expect.poll(() => layout().full).toBe('Timeline');
    expect(state().lesson.slide).toBe(3);
  });
});
