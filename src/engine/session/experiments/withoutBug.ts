/*
 * Creates the run that shows the lesson of a featured bug (one that the sandbox offers in its menu)
 * with the bug turned off. The run reuses the lesson's steps up to the broken rule, and then
 * follows a companion script that shows what a correct server does. The lesson's later steps cannot
 * be reused, because they wait for messages that a correct server never sends.
 */

import { getProtocol } from '#protocols/registry/protocols';
import { getBugLessonId } from '../../scenario/bugLesson.ts';
import type { PeerName, Scenario } from '../../scenario/format/index.ts';
import type { MessageKindName } from '../../scenario/format/messageKinds.ts';
import { isChosen } from './conditions.ts';
import { sent } from './points.ts';
import { createScriptBuilder, type ScriptBuilder } from './scriptBuilder.ts';

interface Companion {
  /**
   * The number of the lesson's first caption that describes the bug, counting from 1. The run
   * without the bug reuses the lesson's steps before that caption.
   */
  readonly firstOwnCaption: number;
  write(script: ScriptBuilder): void;
}

/**
 * Maps the id of a featured bug's lesson to the script that shows the same situation without the
 * bug.
 */
const COMPANIONS: Readonly<Record<string, Companion>> = {
  'bugs/no-promise-check': { firstOwnCaption: 3, write: rejectOldAccept },
  'bugs/lower-ballot-accepted': { firstOwnCaption: 3, write: rejectOldAccept },
  'bugs/keep-own-value': { firstOwnCaption: 3, write: adoptReportedValue },
  'bugs/ignore-P1B': { firstOwnCaption: 4, write: adoptReportedValue },
  'bugs/wish-beats-accepted': { firstOwnCaption: 3, write: adoptReportedCommand },
  'bugs/scout-needs-one': { firstOwnCaption: 1, write: awaitMajority },
  'bugs/amnesia-vote': { firstOwnCaption: 3, write: rememberVote },
  'bugs/multi-amnesia-vote': { firstOwnCaption: 3, write: rememberVote },
  'bugs/local-read': { firstOwnCaption: 4, write: logRead },
  'bugs/multi-local-read': { firstOwnCaption: 4, write: ignoreRead },
  'bugs/lease-never-ends': { firstOwnCaption: 3, write: giveUpLease },
};

/**
 * Returns the id of the lesson for the scenario's bug, if the scenario starts with exactly one bug
 * and that lesson has a version without the bug. Returns null otherwise.
 */
export function findFeaturedLesson({ cluster: { protocol, broken } }: Scenario): string | null {
  const [id, other] = broken.map((bug) => getBugLessonId(protocol, bug));
  return id !== undefined && other === undefined && id in COMPANIONS ? id : null;
}

export function createRunWithoutBug(lesson: Scenario): Scenario {
  const companion = COMPANIONS[findFeaturedLesson(lesson) ?? ''];
  if (!companion) throw new Error(`“${lesson.title}” is not the lesson of a featured bug.`);
  const captions = lesson.script.flatMap(({ verb }, index) => (verb === 'say' ? index : []));
  const builder = createScriptBuilder({ ...lesson.cluster, broken: [] });
  companion.write(builder);
  const shared = lesson.script.slice(0, captions[companion.firstOwnCaption - 1]);
  const script = [...shared, ...builder.script];
  const { summary: _aboutTheBug, ...rest } = lesson;
  return {
    ...rest,
    title: `Without the bug “${lesson.title}”`,
    cluster: builder.cluster,
    script,
    origin: script.map((_, index) => `/script/${index}`),
  };
}

/** How long a message takes to arrive in the lessons that demonstrate bugs. */
const DELAY = { ms: 40 };

function deliver(
  script: ScriptBuilder,
  kind: MessageKindName,
  from: string,
  to: string,
  seq?: number,
): void {
  script.add('run', DELAY);
  script.add('deliver', { kind, from, to, nth: 1, ...(seq !== undefined && { seq }) });
}

/**
 * Adds steps that deliver the request of phase 1 or 2 to each of these acceptors, and each
 * acceptor's reply to the proposer.
 */
function runPhase(
  script: ScriptBuilder,
  phase: 'promised' | 'voted',
  proposer: PeerName,
  acceptors: readonly PeerName[],
): void {
  const [request, reply] = getProtocol(script.cluster.protocol).phaseMessageKinds[phase];
  for (const acceptor of acceptors) {
    deliver(script, request, proposer, acceptor);
    deliver(script, reply, acceptor, proposer);
  }
}

function rejectOldAccept(script: ScriptBuilder): void {
  const { hasLeader, first, phaseMessageKinds } = getProtocol(script.cluster.protocol);
  const oldAccept = sent({ kind: phaseMessageKinds.voted[0], from: 'S1', to: 'S2' });
  script.say('S2 has promised 1.S3, so it rejects S1’s accept. **A** has only one vote.');
  script.point(oldAccept);
  deliver(script, hasLeader ? 'p2b' : 'reject', 'S2', 'S1');
  if (hasLeader) script.add('propose', { peer: 'S3', value: 'B' });
  runPhase(script, 'voted', 'S3', ['S2']);
  script.say(
    'Without the bug, S2 keeps its promise and rejects **A**, so only **B** is chosen.',
    isChosen(first, 'B'),
  );
  script.point(oldAccept);
}

function adoptReportedValue(script: ScriptBuilder, reason = 'S3 adopts what S2 reports'): void {
  const { first, phaseMessageKinds } = getProtocol(script.cluster.protocol);
  const promise = sent({ kind: phaseMessageKinds.promised[1], from: 'S2', to: 'S3' });
  script.say('S3 adopts **A** from S2’s promise, and proposes that.', {
    asked: { peer: 'S3', seq: first, allowed: ['A'] },
  });
  script.point(promise);
  runPhase(script, 'voted', 'S3', ['S2']);
  script.say(`Without the bug, ${reason}, so both ballots choose **A**.`, isChosen(first, 'A'));
  script.point(promise);
}

function rememberVote(script: ScriptBuilder): void {
  script.say('S2 crashes and restarts. Its vote for **A** is still on its disk.');
  script.add('run', DELAY);
  if (getProtocol(script.cluster.protocol).hasLeader) {
    script.add('partition', [['S1'], ['S2', 'S3']]);
    // A follower starts an election after two checks without a heartbeat.
    script.add('fire', { peer: 'S3', timer: 'heartbeatCheck' });
    script.add('fire', { peer: 'S3', timer: 'heartbeatCheck' });
  } else script.add('start', { peer: 'S3', seq: 0, value: 'B' });
  runPhase(script, 'promised', 'S3', ['S2']);
  adoptReportedValue(script, 'S2 still reports its vote after the restart');
}

function adoptReportedCommand(script: ScriptBuilder, reason = 'S2 adopts what S4 reports'): void {
  const promise = sent({ kind: 'p1b', from: 'S4', to: 'S2' });
  script.say('S4’s promise reports **c**, so S2 proposes that instead of its own **d**.', {
    asked: { peer: 'S2', seq: 1, allowed: ['c'] },
  });
  script.point(promise);
  runPhase(script, 'voted', 'S2', ['S4', 'S5']);
  script.say(`Without the bug, ${reason}, so both ballots choose **c**.`, isChosen(1, 'c'));
  script.point({ chosen: 1 }, promise);
}

function awaitMajority(script: ScriptBuilder): void {
  script.say('Only S3 has promised, so S1’s scout waits for a second promise.', { leader: null });
  runPhase(script, 'promised', 'S1', ['S4']);
  script.add('propose', { peer: 'S1', value: 'c' });
  script.add('drop', { kind: 'propose', from: 'S1', to: 'S2', nth: 1 });
  runPhase(script, 'voted', 'S1', ['S3', 'S4']);
  script.add('drop', { kind: 'decision', from: 'S1', to: 'S2', nth: 1 });
  script.say('S1 decides **c**, but S2 does not hear of it.', isChosen(1, 'c'));
  runPhase(script, 'promised', 'S2', ['S5']);
  script.add('propose', { peer: 'S2', value: 'd' });
  script.say('S5 reports no vote. One promise is no majority, so S2 may not propose **d** yet.');
  script.point(sent({ kind: 'p1b', from: 'S5', to: 'S2' }));
  runPhase(script, 'promised', 'S2', ['S4']);
  adoptReportedCommand(script, 'S2 waits for a majority and hears of S4’s vote');
}

function logRead(script: ScriptBuilder): void {
  script.say('S3 cannot get the read chosen, so C2 waits.', {
    waiting: { clerk: 'C2', value: true },
  });
  script.add('heal', true);
  script.waitForAnswers();
  script.say(
    'Without the bug, S3 answers only after the repair, once the read is in the log. C2 gets **2**, the current value.',
    { result: { clerk: 'C2', allowed: ['2'] } },
  );
  script.point(sent({ kind: 'reply', from: 'S3', to: 'C2' }));
}

function ignoreRead(script: ScriptBuilder): void {
  script.say(
    'Without the bug, S3 ignores the request, because it is not the leader. C2 waits, and gets no stale result.',
    { waiting: { clerk: 'C2', value: true } },
  );
  script.point(sent({ kind: 'request', from: 'C2', to: 'S3' }));
}

function giveUpLease(script: ScriptBuilder): void {
  script.say('S1 is cut off, and gives up its lease when that expires. S3 grants the lease to S2.');
  script.point(sent({ kind: 'grant', from: 'S3', to: 'S2' }));
  script.add('call', { clerk: 'C2', op: 'put', key: 'k', value: 'new', to: ['S2'] });
  deliver(script, 'request', 'C2', 'S2');
  deliver(script, 'p1a', 'S2', 'S3');
  deliver(script, 'p2a', 'S2', 'S3', 2);
  deliver(script, 'p2b', 'S3', 'S2', 2);
  deliver(script, 'reply', 'S2', 'C2');
  script.say('C2 writes **new** through S2, and gets its reply.', {
    waiting: { clerk: 'C2', value: false },
  });
  script.add('call', { clerk: 'C1', op: 'get', key: 'k', to: ['S1'] });
  deliver(script, 'request', 'C1', 'S1');
  script.say(
    'Without the bug, S1 has no lease and does not answer. C1 waits, and never reads the stale **old**.',
    { waiting: { clerk: 'C1', value: true } },
  );
  script.point(sent({ kind: 'request', from: 'C1', to: 'S1' }));
}
