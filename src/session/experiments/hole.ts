import type { ProtocolTraits } from '../../protocol-api/protocol';
import { getProtocol } from '../../protocols/registry';
import type { Condition, PeerName } from '../../scenario/format';
import type { MessageKindName } from '../../scenario/format/messageKinds';
import { decidingRound, sent } from './points';
import type { ScriptBuilder } from './scriptBuilder';

/** A proposal is lost with its server, a later one is decided, and a no-op fills the gap. */
export function writeHole(script: ScriptBuilder): void {
  HOLES[getProtocol(script.cluster.protocol).commandRole](script);
}

const HOLES: Record<ProtocolTraits['commandRole'], (script: ScriptBuilder) => void> = {
  proposer: crashProposer,
  leader: crashLeader,
  replica: crashReplica,
};

const holdsNoOp = (slot: number): Condition => ({ chosen: { slot, allowed: [null] } });

const haveApplied = (servers: readonly PeerName[], slot: number): Condition[] =>
  servers.map((peer) => ({ executed: { peer, test: { atLeast: slot } } }));

function dropBroadcast(script: ScriptBuilder, kind: MessageKindName, from: PeerName): void {
  script.add('run', { ms: 4 });
  for (const to of script.servers) if (to !== from) script.add('drop', { kind, from, to, nth: 1 });
}

function crashProposer(script: ScriptBuilder): void {
  script.add('call', { clerk: 'C1', op: 'put', key: 'a', value: 'x' });
  script.waitFor({ promised: { peer: 'S2', seq: 0, ballot: '1.S1' } });
  script.add('kill', { peer: 'S1' });
  script.say(
    'S1 begins instance 0 for **a=x**, but crashes in phase 1. The client will try S2, which takes instance 1.',
    { not: { chosen: { slot: 0 } } },
  );
  script.waitFor({ hole: { peer: 'S2', slot: 0 } });
  script.say('Instance 0 is a **hole**: S2 cannot apply **a=x** before it.', {
    chosen: { slot: 1 },
  });
  script.waitFor({ sent: { kinds: ['prepare'], from: 'S2', seq: 0, count: { atLeast: 1 } } });
  script.say('S2 has waited long enough: it proposes a **no-op** for instance 0.');
  script.waitFor({ waiting: { clerk: 'C1', value: false } });
  script.say(
    'No server had accepted a value in instance 0, so a **no-op** filled the hole. Then **a=x** was applied and answered.',
    holdsNoOp(0),
    { kv: { peer: 'S2', key: 'a', allowed: ['x'] } },
  );
  script.point(...decidingRound(script, 0), sent({ kind: 'reply', from: 'S2' }));
}

function crashLeader(script: ScriptBuilder): void {
  const leader = script.electLeader();
  const others = script.servers.filter((server) => server !== leader);
  script.add('propose', { peer: leader, value: 'pear' });
  dropBroadcast(script, 'p2a', leader);
  script.add('propose', { peer: leader, value: 'plum' });
  script.say(
    `The leader ${leader} proposes **pear** for slot 1, but those messages are lost. It proposes **plum** for slot 2.`,
    { asked: { peer: leader, seq: 2, allowed: ['plum'] } },
  );
  script.point(...[1, 2].map((seq) => sent({ kind: 'p2a', seq })));
  script.waitFor({ hole: { peer: leader, slot: 1 } });
  script.say(`Slot 1 is a **hole**: ${leader} cannot apply **plum** before it.`, {
    chosen: { slot: 2, allowed: ['plum'] },
  });
  script.add('kill', { peer: leader });
  script.add('run', { ms: 1 });
  script.say(`${leader} crashes. The others will elect a leader, which has to finish slot 1.`);
  const next = script.waitForLeader();
  script.waitFor(...haveApplied(others, 2));
  script.say(
    `Nobody reported a value for slot 1, so the new leader ${next} filled the hole with a **no-op**. Then **plum** was applied.`,
    holdsNoOp(1),
    { leader: next },
  );
  script.point(
    sent({ kind: 'p2a', from: leader, seq: 1 }),
    ...decidingRound(script, 1, { withElection: true }),
  );
}

function crashReplica(script: ScriptBuilder): void {
  const leader = script.electLeader();
  const replica = script.servers.find((server) => server !== leader) as PeerName;
  const others = script.servers.filter((server) => server !== replica);
  script.add('run', { ms: 30 });
  script.add('propose', { peer: replica, value: 'pear' });
  dropBroadcast(script, 'propose', replica);
  script.add('propose', { peer: replica, value: 'plum' });
  script.add('kill', { peer: replica });
  script.say(
    `The replica ${replica} proposes **pear** for slot 1, but those messages are lost. It proposes **plum** for slot 2 and crashes.`,
  );
  script.point(...[1, 2].map((seq) => sent({ kind: 'propose', to: leader, seq })));
  script.waitFor({ hole: { peer: leader, slot: 1 } });
  script.say(
    'Slot 1 is a **hole**: nobody can apply **plum** before it. After a wait, a replica proposes a no-op there.',
    { chosen: { slot: 2, allowed: ['plum'] } },
  );
  script.waitFor(...haveApplied(others, 2));
  script.say(
    `The leader ${leader} had no proposal for slot 1, so a **no-op** filled the hole. Then **plum** was applied.`,
    holdsNoOp(1),
    { leader },
  );
  script.point(
    sent({ kind: 'propose', from: replica, to: leader, seq: 1 }),
    ...decidingRound(script, 1),
  );
}
