import { describe, expect, test } from 'vitest';
import { getMessageEvidence } from '../../panels/inspector/quorums';
import { renderPhrase } from '../../paxos/phrase';
import { decodeScenario, type Scenario } from '../../scenario/format';
import { createRun } from '../../scenario/run';
import { getHighlight } from '../facts/highlight';
import {
  STEP_SLOT_1_DECIDED,
  STEP_SLOT_2_DECIDED,
  TAKEOVER_SCRIPT,
} from '../facts/takeoverScripts.testkit';
import { type Branch, createBranch } from '../history/branch';
import { getProtocolLabels } from '../snapshot/protocolLabels';
import { findLastActiveRole } from './actingRoles';
import { getEventServer } from './eventServer';
import { getInspectorSubject, inspectServer } from './inspector';

function branchOf(cluster: object, script: readonly unknown[], max = 400): Branch {
  const settings = { protocol: 'basic', peers: 3, ...cluster };
  const decoded = decodeScenario(
    JSON.stringify({ format: 'paxoscope/1', title: 'A test', cluster: settings, script }),
  );
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  const scenario: Scenario = decoded.scenario;
  const branch = createBranch(createRun(scenario));
  for (let i = 0; i < max && !branch.run.isFinished(branch.snapshot); i++)
    if (!branch.forward()) break;
  expect(branch.snapshot.cue.failure).toBeNull();
  return branch;
}

const start = (peer: string, value: string, seq = 0) => ({ start: { peer, seq, value } });
const deliver = (from: string, to: string, kind: string) => ({ deliver: { from, to, kind } });
const manual = (...script: readonly unknown[]) => branchOf({ delivery: 'manual' }, script);

describe('a basic Paxos server', () => {
  function inspect({ snapshot }: Branch, server: number) {
    const { summary, roles } = inspectServer(
      snapshot,
      { server, seq: 0 },
      getProtocolLabels('basic'),
    );
    const blocks = [...summary, ...(roles.find(({ role }) => role === 'proposer')?.blocks ?? [])];
    const table = blocks.find((block) => block.kind === 'table');
    const footnote = blocks.find((block) => block.kind === 'footnote');
    return {
      registers: blocks
        .find((block) => block.kind === 'registers')
        ?.registers.map(({ text }) => text),
      columns: table?.columns.map(({ label, count }) => count ?? label),
      replies: table?.rows.map((cells) => cells.map(({ text }) => text).join(' | ')),
      retry: footnote && 'text' in footnote && renderPhrase(footnote.text),
    };
  }

  test('that was never called is blank', () => {
    expect(inspect(manual(start('S1', 'x')), 2)).toEqual({
      registers: ['–', '–', '–', '–'],
      columns: ['needs 2', 0, 0],
      replies: ['– | –', '– | –', '– | –'],
      retry: 'No retry timer is running.',
    });
  });

  test('that proposes shows each reply', () => {
    const branch = manual(
      start('S1', 'x'),
      deliver('S1', 'S2', 'prepare'),
      deliver('S2', 'S1', 'promise'),
      deliver('S1', 'S2', 'accept'),
      deliver('S2', 'S1', 'accepted'),
    );
    expect(inspect(branch, 1)).toEqual({
      registers: ['1.S1', '1.S1', 'x', 'x'],
      columns: ['needs 2', 2, 2],
      replies: ['no vote | accepted', 'no vote | accepted', '… | …'],
      retry: 'No retry timer is running.',
    });
  });

  test('distinguishes phase 1 rejections from phase 2 rejections', () => {
    const first = manual(
      start('S2', 'y'),
      deliver('S2', 'S3', 'prepare'),
      start('S1', 'x'),
      deliver('S1', 'S3', 'prepare'),
      deliver('S3', 'S1', 'reject'),
    );
    expect(inspect(first, 1).replies?.[2]).toBe('✕ has 1.S2 | –');
    const second = manual(
      start('S1', 'x'),
      deliver('S1', 'S2', 'prepare'),
      deliver('S2', 'S1', 'promise'),
      start('S3', 'z'),
      deliver('S3', 'S2', 'prepare'),
      deliver('S1', 'S2', 'accept'),
      deliver('S2', 'S1', 'reject'),
    );
    expect(inspect(second, 1).replies?.[1]).toBe('no vote | ✕ has 1.S3');
    expect(inspect(second, 1).retry).toMatch(/^Retries when you fire its timer/);
  });

  test('that has crashed shows its persisted state and no proposer', () => {
    expect(inspect(manual(start('S1', 'x'), { kill: 'S1' }), 1)).toMatchObject({
      registers: ['1.S1', '–', '–', '–'],
      columns: ['needs –', 0, 0],
    });
  });
});

describe('the inspector’s subject', () => {
  const branch = manual(start('S1', 'x'), deliver('S1', 'S2', 'prepare'), {
    partition: [['S1'], ['S2', 'S3']],
  });
  const standing = () => ({
    eventIndex: branch.eventIndex,
    currentSlot: 0,
    trace: branch.trace,
    records: branch,
  });

  test('is the active server when nothing is selected, skipping events that involve no server', () => {
    expect(getEventServer(branch.eventIndex, branch.trace, branch)).toBeNull();
    expect(getInspectorSubject(null, standing())).toEqual({
      kind: 'server',
      server: 2,
      seq: 0,
      following: true,
    });
    expect(findLastActiveRole({ server: 2, seq: 0 }, branch.eventIndex, branch)).toBe('acceptor');
    expect(findLastActiveRole({ server: 3, seq: 0 }, branch.eventIndex, branch)).toBeNull();
  });

  test('is the selection', () => {
    expect(getInspectorSubject({ kind: 'cell', server: 3, seq: 7 }, standing())).toMatchObject({
      server: 3,
      seq: 7,
      following: false,
    });
    expect(getInspectorSubject({ kind: 'server', server: 3 }, standing())).toMatchObject({
      server: 3,
      seq: 0,
      following: false,
    });
    expect(getInspectorSubject({ kind: 'message', id: 1 }, standing())).toMatchObject({
      kind: 'message',
      message: { id: 1 },
    });
  });

  test('is the active server again after a fork removes the selection', () => {
    expect(getInspectorSubject({ kind: 'message', id: 99 }, standing())).toMatchObject({
      following: true,
    });
    expect(getInspectorSubject({ kind: 'event', depth: 99 }, standing())).toMatchObject({
      following: true,
    });
  });
});

describe('with a leader, the inspector', () => {
  const branch = branchOf({ protocol: 'multi', delivery: 'manual' }, TAKEOVER_SCRIPT);
  const settings = (eventIndex: number) => {
    branch.seek(eventIndex);
    const { trace } = branch;
    const subject = getInspectorSubject(null, {
      eventIndex,
      currentSlot: 1,
      trace,
      records: branch,
    });
    const server = subject.kind === 'server' ? subject.server : 0;
    return [subject, findLastActiveRole({ server, seq: null }, eventIndex, branch)] as const;
  };

  test('shows the event’s slot and opens the role in the headline', () => {
    expect(settings(STEP_SLOT_2_DECIDED)).toMatchObject([{ server: 3, seq: 2 }, 'leader']);
    expect(settings(STEP_SLOT_2_DECIDED - 1)).toMatchObject([{ server: 2, seq: 2 }, 'acceptor']);
    expect(settings(STEP_SLOT_1_DECIDED)).toMatchObject([{ server: 3, seq: 1 }, 'leader']);
  });

  test('shows the focused slot when the event has none', () => {
    expect(settings(2)).toMatchObject([{ server: 1, seq: 1 }, 'leader']);
  });
});

test('every accept and every decision is backed by a majority', () => {
  const branch = branchOf({ peers: 5, seed: 3, timers: { retry: 20 } }, [
    start('S1', 'a'),
    start('S5', 'b'),
    start('S2', 'c', 1),
    {
      until: {
        when: { all: [{ decided: { seq: 0, peers: 5 } }, { decided: { seq: 1, peers: 5 } }] },
        within: 5000,
      },
    },
  ]);
  let found = 0;
  for (const message of branch.trace.messages) {
    const { causes } = getHighlight(
      { kind: 'message', id: message.id },
      branch.trace,
      branch.eventAt,
    );
    const [quorum] = getMessageEvidence(message, causes, branch.trace, branch).quorums;
    if (!quorum) continue;
    found++;
    expect(quorum.members).toHaveLength(3);
    expect(new Set(quorum.members.map(({ server }) => server)).size).toBe(3);
  }
  expect(found).toBeGreaterThan(8);
});
