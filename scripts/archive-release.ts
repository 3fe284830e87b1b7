/**
 * `node scripts/archive-release.ts COMMIT`: keeps the links of a release working. It records the run that each of
 * the commit's scenario digests names, for the tests. Then, for all recorded releases, it writes
 * each scenario whose run has changed to `public/released/DIGEST.json`.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeScenario, type Scenario } from '../src/engine/scenario/format/index.ts';
import {
  digestRun,
  digestScenario,
  hasReleasedRun,
  shortenDigest,
} from '../src/engine/scenario/sharing/digests.ts';

/** By scenario id. */
type Digests = Record<string, [scenario: string, run: string]>;

const root = join(import.meta.dirname, '..');
const records = join(root, 'fixtures', 'releases');
const [commit] = process.argv.slice(2);
if (!commit) {
  console.error('Usage: node scripts/archive-release.ts COMMIT');
  process.exit(2);
}

const hash = git('rev-parse', '--verify', `${commit}^{commit}`);
recordDigests(readdirSync(records).find((name) => hash.startsWith(name)) ?? hash.slice(0, 8));
for (const release of readdirSync(records))
  if (existsSync(getDigestsPath(release))) archiveChangedRuns(release);

function recordDigests(release: string): void {
  if (existsSync(getDigestsPath(release))) return;
  const ids = git('ls-tree', '-r', '--name-only', `${release}:public/scenarios`)
    .split('\n')
    .filter((path) => path.endsWith('.json') && path !== 'index.json')
    .map((path) => path.slice(0, -'.json'.length));
  const lines = ids.map((id) => {
    const scenario = decode(readReleased(release, id), id);
    return `  "${id}": ["${shortenDigest(digestScenario(scenario))}", "${digestRun(scenario)}"]`;
  });
  mkdirSync(join(records, release), { recursive: true });
  writeFileSync(getDigestsPath(release), `{\n${lines.join(',\n')}\n}\n`);
}

function archiveChangedRuns(release: string): void {
  const digests: Digests = JSON.parse(readFileSync(getDigestsPath(release), 'utf8'));
  let archived = 0;
  for (const [id, [digest, run]] of Object.entries(digests)) {
    const target = join(root, 'public', 'released', `${digest}.json`);
    const current = readFileSync(join(root, 'public', 'scenarios', `${id}.json`), 'utf8');
    if (existsSync(target) || hasReleasedRun(decode(current, id), digest, run)) continue;
    writeFileSync(target, `${JSON.stringify(JSON.parse(readReleased(release, id)))}\n`);
    archived++;
  }
  console.log(
    `Archived ${archived} of the ${Object.keys(digests).length} scenarios in ${release}.`,
  );
}

function getDigestsPath(release: string): string {
  return join(records, release, 'digests.json');
}

function readReleased(release: string, id: string): string {
  return git('show', `${release}:public/scenarios/${id}.json`);
}

function git(...args: string[]): string {
  return execFileSync('git', args, { cwd: root, encoding: 'utf8' });
}

function decode(text: string, id: string): Scenario {
  const decoded = decodeScenario(text);
  if (!decoded.ok) throw new Error(`${id}: ${decoded.reason}`);
  return decoded.scenario;
}
