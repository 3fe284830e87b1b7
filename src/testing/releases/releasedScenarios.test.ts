import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { createRun } from '#engine/scenario/run';
import {
  digestScenario,
  digestSnapshot,
  hasReleasedRun,
  shortenDigest,
} from '#engine/scenario/sharing/digests';
import { runToVerdict } from '#engine/scenario/verdict';
import {
  loadBundledScenario,
  loadScenarioFromText,
} from '../../web/services/scenarios/loadScenario.ts';

const FOLDER = 'fixtures/releases';
/** Its record has the digest of each scenario's last or 1500th snapshot, and no run hash. */
const FIRST_RELEASE = '50cb5f1';
/** Longer replays are in the slow tier. */
const MAX_FAST_EVENTS = 10;

const listReleases = (file: string): string[] =>
  readdirSync(FOLDER).filter((release) => existsSync(`${FOLDER}/${release}/${file}`));
const readRecord = (release: string, file: string) =>
  JSON.parse(readFileSync(`${FOLDER}/${release}/${file}`, 'utf8'));
const getOptions = (events: number) => ({ tags: events > MAX_FAST_EVENTS ? ['slow'] : [] });
const fetchText = async (path: string) => readFileSync(`public/${path}`, 'utf8');

async function load(id: string, digest?: string, fetch = fetchText) {
  const loaded = await loadBundledScenario(fetch, id, digest);
  if ('problem' in loaded) throw new Error(loaded.problem.reason);
  return loaded.scenario;
}

/** Keeps one of the items that have the same key. */
const distinct = (items, getKey) => [
  ...new Map(items.map((one) => [JSON.stringify(getKey(one)), one])).values(),
];

const RELEASED = listReleases('digests.json').flatMap((release) =>
  Object.entries(readRecord(release, 'digests.json')).map(([id, [digest, run]]) => ({
    release,
    id,
    digest,
    run,
  })),
);

test('every released digest loads the run that it named', { tags: ['slow'] }, async () => {
  const stranded = [];
  for (const { release, id, digest, run } of distinct(RELEASED, (one) => [one.id, one.digest]))
    if (!hasReleasedRun(await load(id, digest), digest, run)) stranded.push(`${id} of ${release}`);
  expect(stranded, 'see docs/development/releases.md').toEqual([]);
});

test('the archive has only changed runs, each under its released digest', {
  tags: ['slow'],
}, async () => {
  for (const file of readdirSync('public/released')) {
    const { scenario } = loadScenarioFromText(await fetchText(`released/${file}`));
    const digest = shortenDigest(digestScenario(scenario));
    expect(`${digest}.json`).toBe(file);
    const { id, run } = RELEASED.find((one) => one.digest === digest);
    expect(hasReleasedRun(await load(id), digest, run), file).toBe(false);
  }
});

test.each([
  ['only other wording', (text) => text.replace('"text": "', '"text": "Once, ')],
  ['no scenario', () => 'Not found'],
])('a file with %s in the archive of a host is ignored', async (_, change) => {
  const id = 'course/06-holes';
  const text = await fetchText(`scenarios/${id}.json`);
  expect(change(text)).not.toBe(text);
  const fetch = async (path) => (path.startsWith('released/') ? change(text) : text);
  expect(await load(id, '00000000', fetch)).toEqual(await load(id));
});

describe('a replay', () => {
  const records = listReleases('scenarios.json')
    .filter((release) => release !== FIRST_RELEASE)
    .flatMap((release) => {
      const digests = readRecord(release, 'digests.json');
      return Object.entries(readRecord(release, 'scenarios.json')).map(
        ([id, { scenarioDigest, ...result }]) => {
          const [, run] = digests[id];
          return { release, id, digest: shortenDigest(scenarioDigest), run, result };
        },
      );
    });

  // Every digest loads its run, so one replay stands for all the wordings of that run.
  for (const { release, id, digest, result } of distinct(records, (one) => [one.run, one.result]))
    test(`of ${id} is as in release ${release}`, getOptions(result.events), async () => {
      let last = null;
      const { events, hash } = runToVerdict(await load(id, digest), (snapshot) => {
        last = snapshot;
      });
      expect({ events, runHash: hash, snapshotDigest: digestSnapshot(last) }).toEqual(result);
    });

  const first = readRecord(FIRST_RELEASE, 'scenarios.json');
  for (const [id, [digest, events, end]] of Object.entries(first))
    test(`of ${id} is as in release ${FIRST_RELEASE}`, getOptions(events), async () => {
      const run = createRun(await load(id, digest));
      let snapshot = run.initial;
      for (let n = 0; n < events; n++) {
        const event = run.next(snapshot);
        if (event === null) throw new Error(`nothing happens after ${n} events`);
        snapshot = run.step(snapshot, event).state;
      }
      expect(shortenDigest(digestSnapshot(snapshot))).toBe(end);
    });
});
