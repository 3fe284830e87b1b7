import { describe, expect, test } from 'vitest';
import { describeBugChange, getBugTitles } from '#engine/narration/sentences/bugLabels';
import { renderPhrase } from '#protocols/shared/phrase';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import type { CatalogueEntry } from '../../../services/scenarios/loadScenario.ts';
import { getBugListingGroups } from './bugListings.ts';
import { setBugEnabled } from './toggleBugs.ts';

const ONE = scenario([{ start: { peer: 'S1', seq: 0, value: 'x' } }, { run: 2000 }], { seed: 3 });
const CATALOGUE: readonly CatalogueEntry[] = [
  { id: 'bugs/no-promise-check', title: 'A', group: 'The bug lab', says: '' },
  { id: 'bugs/multi-small-quorum', title: 'B', group: 'The bug lab', says: '' },
];
const BASIC = { protocol: 'basic', clerks: 0 } as const;
const MULTI = { protocol: 'multi', clerks: 0 } as const;

const cards = (...asked: Parameters<typeof getBugListingGroups>) =>
  getBugListingGroups(...asked).flatMap((group) => group.cards);

describe('the bug lab', () => {
  test('lists the protocol’s bugs by role, and the service’s only if there are clerks', () => {
    const roles = getBugListingGroups(BASIC, []).map(({ role }) => role);
    expect(roles[0]).toBe('Acceptor');
    expect(roles).not.toContain('Key/value service');
    expect(getBugListingGroups({ ...BASIC, clerks: 1 }, []).map(({ role }) => role)).toContain(
      'Key/value service',
    );
    expect(cards(MULTI, []).map(({ id }) => id)).toContain('late-rejections');
    expect(cards(BASIC, []).map(({ id }) => id)).not.toContain('late-rejections');
  });

  test('states the violated property in plain words', () => {
    const card = cards(BASIC, []).find(({ id }) => id === 'no-promise-check');
    expect(card?.breaks).not.toBeNull();
    expect(card?.violatedDescription).not.toBe(card?.breaks);
    expect(card?.violatedDescription).toMatch(/\.$/);
  });

  test('offers the bundled lesson for each protocol', () => {
    const lesson = (cluster: Parameters<typeof getBugListingGroups>[0], rule: string) =>
      cards(cluster, CATALOGUE).find(({ id }) => id === rule)?.lesson;
    expect(lesson(BASIC, 'no-promise-check')).toBe('bugs/no-promise-check');
    expect(lesson(BASIC, 'small-quorum')).toBeNull();
    expect(lesson(MULTI, 'small-quorum')).toBe('bugs/multi-small-quorum');
  });

  test('is filtered by words in any order, across all of a card’s text', () => {
    expect(cards(BASIC, [], 'BL-01').map(({ id }) => id)).toEqual(['no-promise-check']);
    const some = cards(BASIC, [], 'ballot PROMISE');
    expect(some.length).toBeGreaterThan(0);
    expect(some.length).toBeLessThan(cards(BASIC, []).length);
    expect(getBugListingGroups(BASIC, [], 'xyzzy')).toEqual([]);
  });

  test('lists the bugs with the word in their title first', () => {
    const groups = getBugListingGroups({ ...BASIC, clerks: 1 }, [], 'get');
    const others = groups.at(-1);
    const listTitles = (group) => group.cards.map(({ title }) => title);
    expect(others.role).toBe('Other matches');
    expect(listTitles(others).join()).not.toMatch(/\bget/i);
    const first = groups.slice(0, -1).flatMap(listTitles);
    expect(first).toContain('Get reads the local map');
    for (const title of first) expect(title).toMatch(/\bget/i);
  });
});

describe('toggling a bug', () => {
  test('is an action: it forks in the past, shows a toast and can be undone', () => {
    const { session, state } = createTestSession(ONE);
    session.playback.goToEnd();
    session.playback.seek(1);
    setBugEnabled(session, 'no-promise-check', true);
    expect(state().snapshot.world.broken).toEqual(['no-promise-check']);
    expect(state().branches).toHaveLength(2);
    expect(state().toast).toMatchObject({
      text: `Bug enabled: “${getBugTitles('basic', ['no-promise-check'])[0]}”.`,
      undo: true,
    });
    expect(state().narration?.headline).toBe(state().toast?.text);
    expect(state().trace.rules).toEqual([
      { eventIndex: 2, at: state().snapshot.world.now, broken: ['no-promise-check'] },
    ]);
    session.actions.undo();
    expect(state().snapshot.world.broken).toBeUndefined();
    expect(state().branches).toHaveLength(1);
    expect(state().trace.rules).toEqual([]);
  });

  test('at the start is the first action, and leaves other bugs unchanged', () => {
    const { session, state } = createTestSession(ONE);
    setBugEnabled(session, 'no-promise-check', true);
    setBugEnabled(session, 'keep-own-value', true);
    setBugEnabled(session, 'no-promise-check', false);
    expect(state().snapshot.world.broken).toEqual(['keep-own-value']);
    expect(state().eventIndex).toBe(3);
  });
});

test('is described with the bugs’ titles', () => {
  const [title] = getBugTitles('multi', ['late-rejections']);
  expect(title).not.toBe('late-rejections');
  expect(renderPhrase(describeBugChange('multi', [], ['late-rejections']))).toBe(
    `Bug enabled: “${title}”.`,
  );
  expect(
    renderPhrase(describeBugChange('multi', ['small-quorum', 'late-rejections'], ['small-quorum'])),
  ).toBe(`Bug disabled: “${title}”.`);
  expect(renderPhrase(describeBugChange('multi', ['late-rejections'], []))).toMatch(
    /^All bugs are disabled/,
  );
});
