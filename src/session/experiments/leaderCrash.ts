import { getProtocol } from '../../protocols/registry';
import type { ClusterSettings, PeerName } from '../../scenario/format';
import { haveApplied } from './conditions';
import { sent } from './points';
import { createScriptBuilder, dropBroadcast, type ScriptBuilder } from './scriptBuilder';

/** The leader crashes, and the next one learns from a promise of the value that it has missed. */
export function writeLeaderCrash(script: ScriptBuilder): void {
  const old = script.electLeader();
  const others = script.servers.filter((server) => server !== old);
  const next = others.findLast((server) => winsAfterMissingPut(script.cluster, server)) as PeerName;
  crashAfterPut(script, old, next);
  script.say(
    `The leader ${old} crashes after **a=1** is decided without ${next}. The others notice only when it stays silent.`,
    { leader: null },
  );
  script.waitForLeader();
  script.add('expect', { not: { kv: { peer: next, key: 'a', allowed: ['1'] } } });
  script.say(`${next} ran phase 1 with a higher ballot, and a majority promised it.`);
  const voters = others.filter((server) => server !== next);
  script.point(
    ...voters.flatMap((voter) => [
      sent({ kind: 'p1a', from: next, to: voter }),
      sent({ kind: 'p1b', from: voter, to: next }),
    ]),
  );
  const witness = voters[0] as PeerName;
  script.waitFor(...haveApplied(others, 1));
  script.say('Slot 1 is finished. Now the client sends **b=2**.');
  script.put('b', '2');
  script.waitFor({ leader: next }, { kv: { peer: next, key: 'b', allowed: ['2'] } });
  script.say(
    `${next} took over, but had missed **a=1**. ${witness}’s promise reported it, so ${next} kept it in slot 1, and **b=2** took slot 2.`,
    { leader: next },
    { kv: { peer: next, key: 'a', allowed: ['1'] } },
    { waiting: { clerk: 'C1', value: false } },
  );
  script.point(
    sent({ kind: 'p1b', from: witness, to: next }),
    sent({ kind: 'p2a', from: next, to: witness, seq: 1 }),
    { chosen: 1 },
  );
}

/** The leader answers a Put and crashes. One server has no vote for it, and no other knows the decision. */
function crashAfterPut(script: ScriptBuilder, leader: PeerName, absent: PeerName): void {
  script.startPut('C1', 'a', '1', [leader]);
  script.add('run', { ms: 4 });
  script.add('drop', { kind: 'p2a', from: leader, to: absent, nth: 1 });
  script.waitFor(...haveApplied([leader], 1));
  // Replicas would pass the decision on to each other before the election.
  if (getProtocol(script.cluster.protocol).commandRole === 'replica')
    dropBroadcast(script, 'decision', leader);
  script.add('run', { ms: 1 });
  script.add('kill', { peer: leader });
}

/** The timeouts decide who is elected, so only a trial run can tell. */
function winsAfterMissingPut(cluster: ClusterSettings, server: PeerName): boolean {
  const trial = createScriptBuilder(cluster);
  crashAfterPut(trial, trial.electLeader(), server);
  return trial.waitForLeader() === server;
}
