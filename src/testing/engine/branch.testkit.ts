import { type Branch, createBranch } from '#engine/history/branch';
import { decodeScenario } from '#engine/scenario/format/index';
import { createRun } from '#engine/scenario/run';

/**
 * Runs a script to its end and returns the branch. Defaults to three Multi-Paxos servers with
 * manual delivery.
 */
export function playToEnd(script: readonly unknown[], cluster: object = {}, max = 2000): Branch {
  const settings = { protocol: 'multi', peers: 3, delivery: 'manual', ...cluster };
  const file = { format: 'paxoscope/1', title: 'A test', cluster: settings, script };
  const decoded = decodeScenario(JSON.stringify(file));
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  const branch = createBranch(createRun(decoded.scenario));
  for (let i = 0; i < max && !branch.run.isFinished(branch.snapshot); i++)
    if (!branch.forward()) break;
  const { failure } = branch.snapshot.cue;
  if (failure) throw new Error(JSON.stringify(failure));
  return branch;
}
