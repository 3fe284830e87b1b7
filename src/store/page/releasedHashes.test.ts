import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { digestOfMoment, digestOfScenario, shortened } from '../../scenarios/share/fingerprints';
import { runToVerdict } from '../../scenarios/verdict';
import { loadScenario } from './catalogue';
// Recorded by running release a7f4129. Never regenerate it from later code.
import release from './release-a7f4129.json';

const fetchText = (path) => readFile(`public/${path}`, 'utf8');

test.each(Object.entries(release))('%s runs as in release a7f4129', async (id, recorded) => {
  const { scenario } = await loadScenario(fetchText, id, shortened(recorded.scenarioDigest));
  let last = null;
  const { events, hash } = runToVerdict(scenario, (snapshot) => {
    last = snapshot;
  });
  expect({
    scenarioDigest: digestOfScenario(scenario),
    events,
    runHash: hash,
    snapshotDigest: digestOfMoment(last),
  }).toEqual(recorded);
});
