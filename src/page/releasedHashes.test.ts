import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { digestScenario, digestSnapshot, shortenDigest } from '../scenario/sharing/digests';
import { runToVerdict } from '../scenario/verdict';
import { loadBundledScenario } from './loadScenario';
// Recorded by running release a7f4129. Never regenerate it from later code.
import release from './release-a7f4129.json';

const fetchText = (path) => readFile(`public/${path}`, 'utf8');

test.each(Object.entries(release))('%s runs as in release a7f4129', async (id, recorded) => {
  const { scenario } = await loadBundledScenario(
    fetchText,
    id,
    shortenDigest(recorded.scenarioDigest),
  );
  let last = null;
  const { events, hash } = runToVerdict(scenario, (snapshot) => {
    last = snapshot;
  });
  expect({
    scenarioDigest: digestScenario(scenario),
    events,
    runHash: hash,
    snapshotDigest: digestSnapshot(last),
  }).toEqual(recorded);
});
