import { execFileSync } from 'node:child_process';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

/** The hash the CLI reports for a bundled scenario. */
function hashInNode(id: string): string {
  const cli = ['src/cli/scenario.ts'];
  const line = execFileSync(process.execPath, [...cli, `public/scenarios/${id}.json`, '--json']);
  return (JSON.parse(line.toString()) as { hash: string }).hash;
}

for (const id of ['opening', 'mit-paxos/t-p10-many-unreliable', 'mit-kvpaxos/t-k03-partition']) {
  test(`${id} has the same event log in Node and in the browser`, async ({ page }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused(id);
    await scope.button('Help').click();
    await scope.button('Hash of this run').click();
    await expect(page.getByLabel('Fingerprint', { exact: true })).toHaveText(hashInNode(id));
  });
}
