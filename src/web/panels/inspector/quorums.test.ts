import { describe, expect, test } from 'vitest';
import { type Branch, createBranch } from '#engine/history/branch';
import type { TracedMessage } from '#engine/history/runTrace';
import { getHighlight } from '#engine/narration/facts/highlight';
import { decodeScenario } from '#engine/scenario/format/index';
import { createRun } from '#engine/scenario/run';
import { getMessageAccessibleName } from '#engine/snapshot/messageTitles';
import type { QuorumMember } from '#protocols/api/protocolInspector';
import { renderPhrase } from '#protocols/shared/phrase';
import {
  CATCH_UP_SCRIPT,
  LATE_REJECTION_SCRIPT,
} from '#testing/engine/narration/takeoverScripts.testkit';
import { getMessageEvidence } from './quorums';

function played(cluster: object, script: readonly unknown[], max = 3000): Branch {
  const settings = { protocol: 'multi', peers: 3, ...cluster };
  const decoded = decodeScenario(
    JSON.stringify({ format: 'paxoscope/1', title: 'A test', cluster: settings, script }),
  );
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  const branch = createBranch(createRun(decoded.scenario));
  for (let i = 0; i < max && !branch.run.isFinished(branch.snapshot); i++)
    if (!branch.forward()) break;
  expect(branch.snapshot.cue.failure).toBeNull();
  return branch;
}

function evidenceFor(branch: Branch, message: TracedMessage) {
  const { trace } = branch;
  const { causes } = getHighlight({ kind: 'message', id: message.id }, trace, branch.eventAt);
  return getMessageEvidence(message, causes, trace, branch);
}

const behind = (branch: Branch, message: TracedMessage) => evidenceFor(branch, message).quorums;

function named({ trace }: Branch, name: string): TracedMessage {
  const found = trace.messages.find(
    (message) => renderPhrase(getMessageAccessibleName(message)) === name,
  );
  if (!found) throw new Error(`no message is called ${name}`);
  return found;
}

const formatMember = ({ server, message, isRejection }: QuorumMember) =>
  [`S${server}`, message?.message.kind ?? 'itself', isRejection ? 'no' : ''].join(' ').trim();

describe('the quorums behind a leader’s message', () => {
  const branch = played({ delivery: 'manual' }, CATCH_UP_SCRIPT);

  test('a P2A after a takeover: the leader’s P1Bs, with what they reported for the slot', () => {
    const [quorum, ...more] = behind(branch, named(branch, 'p2a 1.S3, S3 to S2, slot 2'));
    expect(more).toEqual([]);
    expect(quorum).toMatchObject({ kind: 'promise', slot: 2 });
    expect(quorum?.members.map(formatMember)).toEqual(['S3 itself', 'S2 p1b']);
    expect(quorum?.members.map(({ report }) => report)).toEqual([
      { vote: null, decided: null },
      { vote: { ballot: { round: 1, server: 1 }, value: 'B' }, decided: null },
    ]);
    const [gap] = behind(branch, named(branch, 'p2a 1.S3, S3 to S2, slot 1'));
    expect(gap?.members.map(({ report }) => report?.vote)).toEqual([null, null]);
  });

  test('a decision: for every slot, the P2Bs that decided it', () => {
    const quorums = behind(branch, named(branch, 'decision 1.S3, S3 to S1, slots 1 to 2'));
    expect(quorums.map(({ kind, slot }) => [kind, slot])).toEqual([
      ['accepted', 1],
      ['accepted', 2],
    ]);
    for (const { members } of quorums)
      expect(members.map(formatMember)).toEqual(['S3 itself', 'S2 p2b']);
  });

  test('a heartbeat: the votes for the last slot that it announces as decided', () => {
    const quorums = behind(branch, named(branch, 'heartbeat 1.S3, S3 to S1'));
    expect(quorums.map(({ slot, members }) => [slot, members.length])).toEqual([[2, 2]]);
  });

  test('none for a message that needs no quorum', () => {
    expect(behind(branch, named(branch, 'p1a 1.S3, S3 to S2'))).toEqual([]);
    expect(behind(branch, named(branch, 'p2b 1.S3, S2 to S3, slot 2'))).toEqual([]);
  });
});

test('with the bug enabled, shows the counted replies and which were rejections', () => {
  const heartbeat = { fire: { peer: 'S4', timer: 'heartbeat' } };
  const cluster = { peers: 5, delivery: 'manual', broken: ['late-rejections'] };
  const branch = played(cluster, [...LATE_REJECTION_SCRIPT, heartbeat]);
  const [quorum] = behind(branch, named(branch, 'heartbeat 2.S4, S4 to S1'));
  expect(quorum?.members.map(formatMember)).toEqual(['S4 itself', 'S2 p2b no', 'S1 p2b']);
  const no = named(branch, 'p2b 1.S4, S2 to S4, slot 1, refused');
  expect(quorum?.members[1]?.message?.id).toBe(no.id);
  expect(evidenceFor(branch, no).isCountedRejection).toBe(true);
  expect(evidenceFor(branch, named(branch, 'p2b 2.S4, S1 to S4, slot 1')).isCountedRejection).toBe(
    false,
  );
});

test('with the correct protocol, a late rejection is never counted', () => {
  const branch = played({ peers: 5, delivery: 'manual' }, LATE_REJECTION_SCRIPT);
  const no = named(branch, 'p2b 1.S4, S2 to S4, slot 1, refused');
  expect(evidenceFor(branch, no).isCountedRejection).toBe(false);
});

test('every P2A is backed by a majority of promises, and every decision by a majority of votes', () => {
  const asked = (value: string) => [1, 2, 3].map((n) => ({ propose: { peer: `S${n}`, value } }));
  const branch = played({ seed: 3, network: { delay: [1, 40], loss: 0.15, duplicate: 0.1 } }, [
    { run: 400 },
    ...asked('a'),
    ...asked('b'),
    { run: 200 },
    { kill: 'S1' },
    { run: 400 },
    { restart: 'S1' },
    ...asked('c'),
    { run: 600 },
  ]);
  const found = { promise: 0, accepted: 0, executed: 0 };
  for (const message of branch.trace.messages) {
    // A duplicate made by the network has the same quorum as its original.
    if (message.uncounted) continue;
    const quorums = behind(branch, message);
    if (message.message.kind === 'p2a') expect(quorums).toHaveLength(1);
    for (const { kind, members, ballot } of quorums) {
      found[kind]++;
      expect(members.length).toBeGreaterThanOrEqual(2);
      expect(new Set(members.map(({ server }) => server)).size).toBe(members.length);
      for (const member of members) {
        expect(member.isRejection).toBe(false);
        const reply = member.message?.message;
        if (reply) expect('ballot' in reply && reply.ballot).toEqual(ballot);
        else expect(member.server).toBe(message.from);
      }
    }
    const executed = evidenceFor(branch, message).appliedSlots;
    if (!executed) continue;
    found.executed++;
    const really = branch.snapshotAt(message.sentEventIndex)?.facts.executed ?? [];
    executed.forEach((slot, i) => {
      expect(slot).toBeLessThanOrEqual(really[i] ?? 0);
    });
  }
  expect(found.promise).toBeGreaterThan(6);
  expect(found.accepted).toBeGreaterThan(4);
  expect(found.executed).toBeGreaterThan(4);
});
