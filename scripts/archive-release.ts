/**
 * `npm run archive -- COMMIT`: keeps the links of a release working after its scenarios are edited.
 * A link names a scenario by id and digest, so each scenario of that commit whose digest has changed
 * is written to `public/released/DIGEST.json`.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { decodeScenario } from '../src/scenario/format';
import { digestScenario, shortenDigest } from '../src/scenario/sharing/digests';

const root = fileURLToPath(new URL('..', import.meta.url));
const [commit] = process.argv.slice(2);
if (!commit) {
  console.error('Usage: npm run archive -- COMMIT');
  process.exit(2);
}

const paths = git('ls-tree', '-r', '--name-only', commit, 'public/scenarios')
  .split('\n')
  .filter((path) => path.endsWith('.json') && path !== 'public/scenarios/index.json');

let archived = 0;
for (const path of paths) {
  const released = git('show', `${commit}:${path}`);
  const digest = getDigest(released, path);
  const target = join(root, 'public', 'released', `${digest}.json`);
  if (existsSync(target) || digest === getDigest(readFileSync(join(root, path), 'utf8'), path))
    continue;
  writeFileSync(target, `${JSON.stringify(JSON.parse(released))}\n`);
  archived++;
}
console.log(`Archived ${archived} of the ${paths.length} scenarios in ${commit}.`);

function git(...args: string[]): string {
  return execFileSync('git', args, { cwd: root, encoding: 'utf8' });
}

function getDigest(text: string, path: string): string {
  const decoded = decodeScenario(text);
  if (!decoded.ok) throw new Error(`${path}: ${decoded.reason}`);
  return shortenDigest(digestScenario(decoded.scenario));
}
