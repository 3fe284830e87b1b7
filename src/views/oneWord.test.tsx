// @vitest-environment happy-dom
import type { ReactElement } from 'react';
import { describe, expect, test } from 'vitest';
import type { VocabularyName } from '../protocol/vocabulary';
import { Bugs } from './bugLab/Bugs';
import { Cluster } from './cluster/Cluster';
import { show, spoken, steps } from './common/page.testkit';
import { Events } from './events/Events';
import { Explore } from './explore/Explore';
import { Inspector } from './inspector/Inspector';
// Fetched with the first run that has a leader; here it is there by then.
import './inspector/LeaderPanel';
import { KeyValue } from './keyvalue/KeyValue';
import { Log } from './log/Log';
import { Properties } from './safety/Properties';
import { Timeline } from './timeline/Timeline';

const REGIONS: readonly (readonly [string, ReactElement])[] = [
  ['Timeline', <Timeline key="timeline" />],
  ['Log', <Log key="log" />],
  ['Key/value', <KeyValue key="kv" />],
];

/** All that a region says of a leader's run in which something is accepted, chosen, decided and applied. */
async function saidBy(region: ReactElement, words: VocabularyName) {
  const cluster = { protocol: 'multi', clerks: 1, delivery: 'auto' };
  const call = { call: { clerk: 'C1', op: 'put', key: 'a', value: '1' } };
  const { session, page, act } = await show(region, cluster, [call, { run: 2000 }]);
  await act(() => session.prefer({ words, heartbeats: 'full' }));
  const said: string[] = [];
  for (let i = 0; i < 60; i++) {
    await act(() => steps(session, 1));
    said.push(spoken(page));
  }
  return said.join('\n');
}

/** Where a word is said, with what stands before it. */
const found = (said: string, word: RegExp) =>
  [...new Set(said.match(new RegExp(`.{0,30}(?:${word.source})`, 'gi')))].slice(0, 5);

describe.each(REGIONS)('%s', (_, region) => {
  test('has one word for each of the five things', async () => {
    const said = await saidBy(region, 'papers');
    expect(found(said, /decided|applied|appl /)).not.toEqual([]);
    expect(found(said, /execut|exec |learn|knows what|majority-accepted/)).toEqual([]);
  });

  test('speaks the language of DSLabs as a whole', async () => {
    const said = await saidBy(region, 'dslabs');
    expect(found(said, /chosen|executed|exec /)).not.toEqual([]);
    expect(found(said, /decided|applied|appl /)).toEqual([]);
  });
});

const OTHERS: readonly (readonly [string, ReactElement])[] = [
  ['Cluster', <Cluster key="cluster" />],
  ['Events', <Events key="events" />],
  ['Inspector', <Inspector key="inspector" />],
  ['Properties', <Properties key="properties" />],
  ['Bug lab', <Bugs key="bugs" />],
  ['Explore', <Explore key="explore" />],
];

/** In files a rule keeps its name. */
const FILE_NAME = /Its name in a scenario file: \S+/g;

const RUNS = {
  basic: [{ start: { peer: 'S1', seq: 0, value: 'x' } }, { run: 100 }],
  multi: [{ run: 1000 }, { propose: { peer: 'S1', value: 'x' } }, { run: 100 }],
};

describe.each(OTHERS)('%s', (_, region) => {
  test.each(['basic', 'multi'] as const)(
    'changes its language at once: %s',
    { tags: ['slow'] },
    async (protocol) => {
      const cluster = { protocol, delivery: 'auto' };
      const { session, page, act } = await show(region, cluster, RUNS[protocol]);
      const missed: string[] = [];
      for (let i = 0; i < 30; i++) {
        await act(() => steps(session, 1));
        await act(() => session.prefer({ words: 'dslabs' }));
        missed.push(
          ...found(spoken(page).replace(FILE_NAME, ''), /\bdecid|\bdecision|\bappl(?:y|ied|ies)\b/),
        );
        await act(() => session.prefer({ words: 'papers' }));
        expect(found(spoken(page), /majority-accepted/)).toEqual([]);
      }
      expect([...new Set(missed)]).toEqual([]);
    },
  );
});
