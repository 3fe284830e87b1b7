import { getProtocol } from '#protocols/registry/protocols';
import type { PeerName } from '../../scenario/format';
import { haveApplied } from './conditions';
import { sent } from './points';
import {
  CHECK_TIMER,
  dropBroadcast,
  hasPings,
  type ScriptBuilder,
  timeOutFirst,
} from './scriptBuilder';

/** The leader crashes, and the next one learns from a promise of the value that it has missed. */
export function writeLeaderCrash(script: ScriptBuilder): void {
  const old = script.electLeader();
  const others = script.servers.filter((server) => server !== old);
  const pings = hasPings(script);
  const next = others.at(-1) as PeerName;
  crashAfterPut(script, old, next);
  const ping = [sent({ kind: 'ping', from: next }), sent({ kind: 'pong', to: next })];
  script.say(`The leader ${old} crashes after **a=1** is decided without ${next}.`, {
    leader: null,
  });
  script.point(...(pings ? ping : [sent({ kind: 'heartbeat', from: old })]), { chosen: 1 });
  const oldBallot = script.getPromisedBallot(next);
  timeOutFirst(script, next);
  script.waitFor({ not: { promised: { peer: next, ballot: oldBallot } } });
  const silence = pings
    ? `${old} no longer answers its pings`
    : `it hears no more heartbeats from ${old}`;
  script.say(`${next} starts an election, because ${silence}.`);
  script.waitForLeader();
  script.add('expect', { not: { kv: { peer: next, key: 'a', allowed: ['1'] } } });
  script.say(
    `${pings ? `${next}’s scout` : next} ran phase 1 with a higher ballot, and a majority promised it.`,
  );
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
  script.waitFor({ leader: next }, ...haveApplied(others, 2));
  const takeover = pings ? `${next} took over` : `When heartbeats stopped, ${next} took over`;
  script.say(
    `${takeover}, but had missed **a=1**. ${witness}’s promise reported it, so ${next} kept it in slot 1, and **b=2** took slot 2.`,
    { leader: next },
    { kv: { peer: next, key: 'a', allowed: ['1'] } },
    { waiting: { clerk: 'C1', value: false } },
  );
  script.point(
    sent({ kind: 'p1b', from: witness, to: next }),
    pings
      ? sent({ kind: 'p2a', from: next, to: witness, seq: 1 })
      : sent({ kind: 'heartbeat', from: old, to: next }),
    { chosen: 1 },
  );
}

/** The leader answers a Put and crashes. One server has no vote for it, and no other knows the decision. */
function crashAfterPut(script: ScriptBuilder, leader: PeerName, absent: PeerName): void {
  // The losers of PMMC's first election begin to ping only when they have been rejected.
  if (hasPings(script)) script.add('run', { ms: 30 });
  else script.waitForHeartbeat(leader, -1);
  script.add('call', { clerk: 'C1', op: 'put', key: 'a', value: '1', to: [leader] });
  showLeaderAlive(script, leader, absent);
  script.add('deliver', { kind: 'request', from: 'C1', to: leader, nth: 1 });
  script.add('run', { ms: 4 });
  script.add('drop', { kind: 'p2a', from: leader, to: absent, nth: 1 });
  script.waitFor(...haveApplied([leader], 1));
  // Replicas would pass the decision on to each other before the election.
  if (getProtocol(script.cluster.protocol).commandRole === 'replica')
    dropBroadcast(script, 'decision', leader);
  script.add('run', { ms: 1 });
  script.add('kill', { peer: leader });
}

/**
 * The leader's last sign of life arrives while the request is on its way, so that the round's band
 * draws it clear of the accepts. A heartbeat after the decision would teach that to the followers.
 */
function showLeaderAlive(script: ScriptBuilder, leader: PeerName, follower: PeerName): void {
  if (hasPings(script)) {
    script.add('fire', { peer: follower, timer: CHECK_TIMER });
    script.add('run', { ms: 4 });
    script.add('deliver', { kind: 'ping', from: follower, to: leader, nth: 1 });
    script.add('run', { ms: 4 });
    script.add('deliver', { kind: 'pong', from: leader, to: follower, nth: 1 });
    return;
  }
  script.add('run', { ms: 4 });
  for (const to of script.servers)
    if (to !== leader) script.add('deliver', { kind: 'heartbeat', from: leader, to, nth: 1 });
}
