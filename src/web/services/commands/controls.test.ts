import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { applyRemedy } from '#engine/session/playback/userActions';
import { getNewRunOptions, openNewRun, startOver } from '#engine/session/sandbox/newRun';
import { submitPartition, suggestPartitionSides } from '#engine/session/sandbox/partitionActions';
import { chooseRoute } from '#engine/session/state/requestOptions';
import { getHoldUp } from '#engine/session/views/holdUp';
import { getPartitionGroups } from '#engine/snapshot/partitionGroups';
import type { Remedy } from '#engine/snapshot/remedies';
import { scaleCount } from '#testing/lib/scale.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { changeRoutes } from '../../panels/key-value/changeRoutes.ts';
import { submitClerkCall } from '../../panels/key-value/clerkCalls.ts';
import { SERVER_COMMANDS } from './clusterCommands.ts';
import { getCommand } from './command.ts';
import { LINK_COMMANDS } from './linkCommands.ts';
import { offerExperiments } from './offeredExperiments.ts';

type Page = Awaited<ReturnType<typeof openTestPage>>;

async function openLink({ session }: Page): Promise<Page> {
  const link = await session.sharing.share();
  if (!link.ok) throw new Error(link.reason);
  return openTestPage(`view=sandbox&run=${link.text}`);
}

describe('a fault', () => {
  const FAULTS = {
    isolate: ({ session }, n) => getCommand(SERVER_COMMANDS, 'isolate').perform(session, n),
    cut: ({ session }, n) =>
      getCommand(LINK_COMMANDS, 'cut').perform(session, { from: n, to: 1 + (n % 5) }),
    partition: ({ session, state }) =>
      submitPartition(session, suggestPartitionSides(state().snapshot.world)),
  } satisfies Record<string, (page: Page, n: number) => unknown>;

  async function openFive(): Promise<Page> {
    const page = await openTestPage('view=sandbox');
    openNewRun(page.session, { peers: 5 });
    return page;
  }

  test('heals no link, and one Undo takes it back', () => {
    const name = fc.constantFrom(...(Object.keys(FAULTS) as (keyof typeof FAULTS)[]));
    const faults = fc.array(fc.tuple(name, fc.integer({ min: 1, max: 5 })), {
      maxLength: 6,
      size: 'max',
    });
    return fc.assert(
      fc.property(faults, async (steps) => {
        const page = await openFive();
        const getCuts = () => page.state().snapshot.world.cuts;
        for (const [fault, n] of steps) {
          const [before, { undoable }] = [getCuts(), page.state()];
          FAULTS[fault](page, n);
          expect(getCuts()).toEqual(expect.arrayContaining([...before]));
          if (page.state().undoable === undoable) continue;
          page.session.actions.undo();
          expect(getCuts()).toEqual(before);
          page.session.actions.redo();
        }
      }),
      { numRuns: scaleCount(40) },
    );
  });

  test('in the form moves a server from the side on which it is shown', async () => {
    const page = await openFive();
    FAULTS.isolate(page, 4);
    FAULTS.isolate(page, 5);
    expect(getPartitionGroups(page.state().snapshot.world)).toEqual([[1, 2, 3], [4], [5]]);
    submitPartition(page.session, [0, 0, 1, 1, 2]);
    expect(getPartitionGroups(page.state().snapshot.world)).toEqual([[1, 2], [3, 4], [5]]);
  });
});

describe.each(['basic', 'multi', 'pmmc'])(
  'in %s, a client that waits at a dead server',
  (protocol) => {
    async function strand(server: number): Promise<Page> {
      const page = await openTestPage(`view=sandbox&protocol=${protocol}`);
      const route = { first: server, only: true };
      const options = { ...page.state().requestOptions, firstServers: { 101: server }, only: true };
      page.session.setRequestOptions(options);
      page.session.actions.perform({ type: 'crash', node: server }, '');
      for (const value of ['x', 'y'])
        submitClerkCall(page.session, {
          ...route,
          clerk: 101,
          op: 'put',
          key: 'a',
          value,
          autoplay: false,
        });
      expect(countAnswers(page)).toBe(0);
      return page;
    }

    function countAnswers({ session, state }: Page): number {
      for (let i = 0; i < 250; i++) session.playback.step();
      return state().snapshot.facts.calls.filter(({ returnedAt }) => returnedAt !== null).length;
    }

    test.each([1, 2, 3])('S%i is answered after one click, also in a link', async (server) => {
      const page = await strand(server);
      const { session, state } = page;
      applyRemedy(session.actions, getHoldUp(state())?.redirect as Remedy);
      expect(state().snapshot.facts.calls[0]?.tries.at(-1)?.servers[0]).not.toBe(server);
      expect(getHoldUp(state())).toBeNull();
      expect(countAnswers(page)).toBe(2);
      const opened = await openLink(page);
      expect([opened.state().problem, opened.state().eventIndex]).toEqual([
        null,
        state().eventIndex,
      ]);
    });

    test('goes where the user next sends it', async () => {
      const page = await strand(2);
      const state = page.state();
      const server = protocol === 'basic' ? 3 : null;
      changeRoutes(page.session, chooseRoute(state.requestOptions, state, 101, server));
      expect(countAnswers(page)).toBe(2);
    });
  },
);

describe('an experiment', () => {
  function play({ session, state, frames }: Page, index: number): void {
    offerExperiments(session, state().scenario.cluster)[index]?.play();
    while (state().work) frames(1);
  }

  test.each([
    { protocol: 'multi', preemption: 'pre-vote' },
    { protocol: 'pmmc', peers: 5, spare: 2, clerks: 3 },
    { protocol: 'basic', peers: 2, clerks: 0 },
  ] as const)('says that it does not use %j, and Start over brings that back', async (settings) => {
    const page = await openTestPage('view=sandbox');
    openNewRun(page.session, settings);
    const own = getNewRunOptions(page.state().scenario);
    for (const index of [0, 1]) {
      play(page, index);
      expect(page.state().toast?.text).toContain('runs with its own settings');
    }
    for (const { session, state } of [await openLink(page), page]) {
      startOver(session);
      expect(getNewRunOptions(state().scenario)).toEqual(own);
      expect(state().scenario.playback?.startOver).toBeUndefined();
    }
  });

  test.each(['basic', 'multi', 'pmmc'])(
    'says nothing of the usual settings of %s',
    async (protocol) => {
      const page = await openTestPage(`view=sandbox&protocol=${protocol}`);
      play(page, 1);
      expect([page.state().toast, page.state().scenario.playback?.startOver]).toEqual([
        null,
        undefined,
      ]);
    },
  );
});
