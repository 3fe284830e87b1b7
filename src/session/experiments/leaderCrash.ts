import type { PeerName } from '../../scenario/format';
import { callTo, decidingRound, sent } from './points';
import type { ScriptBuilder } from './scriptBuilder';

/** The leader crashes, and a request waits for the next one. */
export function writeLeaderCrash(script: ScriptBuilder): void {
  const old = script.electLeader();
  const others = script.servers.filter((server) => server !== old);
  script.put('a', '1');
  script.waitFor(...others.map((peer) => ({ kv: { peer, key: 'a', allowed: ['1'] } })));
  script.add('kill', { peer: old });
  script.say(
    `The leader ${old} crashes after **a=1** is decided. The others notice only when it stays silent.`,
    { leader: null },
  );
  const next = script.waitForLeader();
  script.say(
    `${next} ran phase 1 with a higher ballot, and a majority promised it. The client sends **b=2**.`,
  );
  const voters = others.filter((server) => server !== next);
  script.point(
    ...voters.flatMap((voter) => [
      sent({ kind: 'p1a', from: next, to: voter }),
      sent({ kind: 'p1b', from: voter, to: next }),
    ]),
  );
  const witness = voters[0] as PeerName;
  script.put('b', '2');
  script.waitFor({ leader: next }, { kv: { peer: next, key: 'b', allowed: ['2'] } });
  script.say(
    `${next} took over because a majority was still up. ${witness}’s promise carried **a=1** across the crash, and **b=2** is answered.`,
    { leader: next },
    { kv: { peer: next, key: 'a', allowed: ['1'] } },
    { waiting: { clerk: 'C1', value: false } },
  );
  script.point(
    sent({ kind: 'p1b', from: witness, to: next }),
    ...decidingRound(script, 2),
    ...callTo(next),
  );
}
