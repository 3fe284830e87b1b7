// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { runExploration, START_SCRIPTS } from '#testing/engine/scenario/requests.testkit';
import { renderWithSession, stepTimes } from '../../../testing/web/services/renderPage.testkit';
import { ExploreTab } from './ExploreTab';
import { getExploreController } from './getExploreController';

const OFFER = 'Search on for the harm';

const FEW_WALKS = { count: 10, length: 40, seconds: 1 };

/** Of four servers, S1 has the promises of S2 and S3 and sends accepts. S4 competes. */
const AFTER_PHASE_1 = [
  { start: { peer: 'S1', seq: 0, value: 'a' } },
  { drop: { kind: 'prepare', to: 'S4' } },
  ...['S2', 'S3'].flatMap((peer) => [
    { deliver: { kind: 'prepare', to: peer } },
    { deliver: { kind: 'promise', from: peer } },
  ]),
  { drop: { kind: 'accept', to: 'S4' } },
  { start: { peer: 'S4', seq: 0, value: 'b' } },
];

/** The Explore tab at the end of a script, with searches that really run. */
async function renderWithBug(
  bug: string,
  peers: number,
  script: readonly object[],
  limits: object = {},
) {
  const cluster = { peers, delivery: 'manual', broken: [bug] };
  const { session, page, explorer, act } = await renderWithSession(<ExploreTab />, cluster, script);
  const controller = getExploreController(session);
  await act(() => {
    stepTimes(session, script.length);
    controller.choose({ bounds: { ...controller.store.getState().choices.bounds, ...limits } });
  });
  const findButton = (name: string): HTMLButtonElement | undefined =>
    [...page.querySelectorAll('button')].find(({ textContent }) => textContent?.trim() === name);

  async function search(name: string): Promise<string | undefined> {
    const asked = explorer.asked.length;
    await act(() => findButton(name)?.click());
    const started = explorer.asked[asked];
    if (started)
      await act(() => started.listener.found(runExploration(started.request, FEW_WALKS)));
    return page.querySelector('.explore-verdict')?.textContent ?? undefined;
  }

  return { session, act, search, findButton };
}

test('accepting without raising the promise breaks a rule, and then leads to two values', async () => {
  const { session, act, search, findButton } = await renderWithBug(
    'accept-keeps-np',
    3,
    [...START_SCRIPTS.basic, { drop: { kind: 'prepare', from: 'S1', to: 'S2' } }],
    {
      timeouts: '1',
    },
  );
  expect(await search('Explore')).toMatch(
    /^Rule broken in 3 steps\.In this run, S\d accepted 1\.S\d, but /,
  );
  expect(await search(OFFER)).toMatch(/^Safety violated in \d+ steps\..*two different values/);
  expect(findButton(OFFER)).toBeUndefined();
  await act(() => session.playback.goToEnd());
  expect(session.store.getState().snapshot.violations.at(-1)?.property).toBe('SD-agreement');
});

test('a phase 2 quorum of two among four servers breaks a rule, and does no harm', async () => {
  const { search } = await renderWithBug('small-vote-quorum', 4, AFTER_PHASE_1, { timeouts: '0' });
  expect(await search('Explore')).toMatch(/^Rule broken in .* with too few votes/);
  expect(await search(OFFER)).toMatch(/^No harm in all .* states .*may still lead to harm\./);
});

test('a search for harm that ends early proves nothing', async () => {
  const { search } = await renderWithBug('small-vote-quorum', 4, AFTER_PHASE_1, { states: '50' });
  await search('Explore');
  expect(await search(OFFER)).toMatch(/^No harm found in .*no proof\./);
});

test('a rule that is already broken at the start does not prevent the search for harm', async () => {
  const { search } = await renderWithBug('skip-phase-1', 3, START_SCRIPTS.basic);
  expect(await search('Explore')).toMatch(/^A rule is already broken\..*S1 proposed in 1\.S1/);
  expect(await search(OFFER)).toMatch(/^Safety violated in /);
});
