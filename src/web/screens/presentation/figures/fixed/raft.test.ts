import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeScenario } from '#engine/scenario/format/index';
import { runToVerdict } from '#engine/scenario/verdict';
import { PAXOS_LOG } from './raft.ts';
import { HISTORY_IN_PAXOS } from './sameHistory.ts';

test.each([
  ['14-any-server-leads', PAXOS_LOG],
  ['14-one-history', HISTORY_IN_PAXOS],
  ['14-lagging-candidate', HISTORY_IN_PAXOS],
])('the Paxos log beside the Raft log is that of %s before any crash', (name, log) => {
  const file = JSON.parse(readFileSync(`public/scenarios/course/${name}.json`, 'utf8'));
  const all = [1, 2, 3].flatMap((slot) =>
    log.getColumn(slot - 1).cells.map(({ kind, value }, row) => ({
      slot: { peer: `S${row + 1}`, slot, is: kind, value: value?.text },
    })),
  );
  const crash = file.script.findIndex(({ kill }) => kill);
  const history = crash < 0 ? file.script : file.script.slice(0, crash);
  const script = [...history, { expect: { all } }];
  const decoded = decodeScenario(JSON.stringify({ ...file, script }));
  expect(decoded.ok && runToVerdict(decoded.scenario).verdict).toBe('pass');
});
