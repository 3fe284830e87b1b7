import type { PeerName } from '../../scenario/format/index.ts';
import { isChosen, PUT_A, PUT_B } from './conditions.ts';
import { sent } from './points.ts';
import { beginningWith, type ScriptBuilder } from './scriptBuilder.ts';

/**
 * Writes the *Crash the proposer* experiment. A value is chosen, its proposer crashes before anyone
 * knows that, and the next proposer has to adopt the value.
 */
export function writeProposerCrash(script: ScriptBuilder): void {
  const next = script.servers.at(-1) as PeerName;
  script.startPut('C1', 'a', 'x', script.servers);
  // A server that has heard of instance 0 would propose in instance 1.
  script.add('drop', { kind: 'prepare', from: 'S1', to: next, nth: 1 });
  script.say(`S1 proposes **a=x** for instance 0, but its messages to ${next} are lost.`);
  script.waitFor({ asked: { peer: 'S1', seq: 0, allowed: [PUT_A] } });
  script.add('drop', { kind: 'accept', from: 'S1', to: next, nth: 1 });
  script.waitFor(isChosen(0, PUT_A));
  script.add('run', { ms: 4 });
  script.add('kill', { peer: 'S1' });
  script.say(
    'S1 crashes before the votes reach it, so nobody knows that **a=x** is chosen.',
    isChosen(0, PUT_A),
    { decided: { seq: 0, peers: { is: 0 } } },
  );
  script.add('run', { ms: 10 });
  script.add('expect', { promised: { peer: next, seq: 0, ballot: null } });
  script.startPut('C2', 'b', 'y', beginningWith(script, next));
  script.say(`${next} has heard nothing of instance 0, and wants it for **b=y**.`);
  script.waitFor({ asked: { peer: next, seq: 0, allowed: [PUT_A] } });
  script.say(`S2’s promise reports **a=x**, so ${next} must propose that instead.`);
  script.waitForAnswers();
  script.say(
    `**a=x** was chosen, but nobody knew. S2’s promise reported it, so ${next} had to adopt it, and **b=y** took instance 1.`,
    isChosen(0, PUT_A),
    isChosen(1, PUT_B),
  );
  script.point({ chosen: 0 }, sent({ kind: 'promise', from: 'S2', to: next, seq: 0 }));
}
