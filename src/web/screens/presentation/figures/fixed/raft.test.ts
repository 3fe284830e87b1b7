import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeScenario } from '#engine/scenario/format/index';
import { runToVerdict } from '#engine/scenario/verdict';
import { PAXOS_LOG } from './raft';

test('the Paxos log beside the Raft log is that of the run that follows', () => {
  const file = JSON.parse(readFileSync('public/scenarios/course/14-any-server-leads.json', 'utf8'));
  const all = [1, 2, 3].flatMap((slot) =>
    PAXOS_LOG.getColumn(slot - 1).cells.map(({ kind, value }, row) => ({
      slot: { peer: `S${row + 1}`, slot, is: kind, value: value?.text },
    })),
  );
  const crash = file.script.findIndex(({ kill }) => kill);
  const script = [...file.script.slice(0, crash), { expect: { all } }];
  const decoded = decodeScenario(JSON.stringify({ ...file, script }));
  expect(decoded.ok && runToVerdict(decoded.scenario).verdict).toBe('pass');
});
