import { describe, expect, test } from 'vitest';
import { emptyIntMap, type IntMap, setAt } from '#lib/intMap';
import { getSlotLists } from '#protocols/multi/inspector/slotLists';
import {
  formatCourseProposal,
  formatCourseSlotMap,
  formatCourseVote,
  formatCourseVoters,
} from '#protocols/shared/courseNotation';
import { getEntriesAroundSlot, getSlotEntries, type SlotList } from '#protocols/shared/slotLists';
import { formatShortEntry } from '#protocols/shared/valueLabels';
import { getSlotView } from '#testing/engine/leaderView.testkit';
import {
  LATE_REJECTION_SCRIPT,
  STEP_S3_LEADS,
  STEP_SLOT_1_DECIDED,
  STEP_SLOT_2_DECIDED,
  TAKEOVER_SCRIPT,
} from '#testing/engine/narration/takeoverScripts.testkit';
import { createBranch } from '../../history/branch.ts';
import { decodeScenario } from '../../scenario/format/index.ts';
import { createRun } from '../../scenario/run.ts';
import { getLeaderView } from '../../snapshot/leaderView.ts';
import { getServerContext } from '../../snapshot/serverView.ts';

function played(script: readonly unknown[], cluster: object = {}) {
  const settings = { protocol: 'multi', peers: 3, delivery: 'manual', ...cluster };
  const decoded = decodeScenario(
    JSON.stringify({ format: 'paxoscope/1', title: 'A test', cluster: settings, script }),
  );
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  const branch = createBranch(createRun(decoded.scenario));
  while (!branch.run.isFinished(branch.snapshot) && branch.forward());
  expect(branch.snapshot.cue.failure).toBeNull();
  return branch;
}

const formatEntries = <T>({ entries }: SlotList<T>, formatEntry: (entry: T) => string) =>
  entries.map(([slot, entry]) => `${slot} → ${formatEntry(entry)}`).join(', ');

describe('the lecture slide notation for a server that takes over', () => {
  const branch = played(TAKEOVER_SCRIPT);

  function slide(eventIndex: number, server = 3) {
    const snapshot = branch.snapshotAt(eventIndex) as NonNullable<
      ReturnType<typeof branch.snapshotAt>
    >;
    const { proposals, votes, accepted, log } = getSlotLists(getServerContext(snapshot, server), 1);
    return [
      getLeaderView(snapshot, server).leadership?.active,
      formatEntries(proposals, formatCourseProposal),
      formatEntries(votes, formatCourseVoters),
      formatEntries(accepted, formatCourseVote),
      formatEntries(log, formatShortEntry),
    ];
  }

  test('is empty beforehand', () => {
    expect(slide(STEP_S3_LEADS - 1)).toEqual([false, '', '', '', '']);
  });

  test('when it starts to lead, shows the adopted vote with its ballot and marks the gap', () => {
    const proposals = '1 → (no-op, gap), 2 → (B, 1.S1)';
    const accepted = '1 → (no-op, 1.S3), 2 → (B, 1.S3)';
    expect(slide(STEP_S3_LEADS)).toEqual([true, proposals, '1 → [S3], 2 → [S3]', accepted, '']);
  });

  test('slot 2 is decided before slot 1', () => {
    expect(slide(STEP_SLOT_2_DECIDED).slice(2)).toEqual([
      '1 → [S3], 2 → [S3, S2]',
      '1 → (no-op, 1.S3), 2 → (B, 1.S3)',
      '2 → B',
    ]);
    expect(getLeaderView(branch.snapshotAt(STEP_SLOT_2_DECIDED) as never, 3)).toMatchObject({
      executed: 0,
      hole: 1,
      lastNonEmpty: 2,
    });
    expect(slide(STEP_SLOT_1_DECIDED).at(-1)).toBe('1 → no-op, 2 → B');
    expect(getLeaderView(branch.snapshotAt(STEP_SLOT_1_DECIDED) as never, 3)).toMatchObject({
      executed: 2,
      hole: null,
    });
  });

  test('labels a new command as new, and a crashed server keeps its persisted state', () => {
    expect(slide(6, 1).slice(1, 3)).toEqual(['1 → (A, new), 2 → (B, new)', '1 → [S1], 2 → [S1]']);
    expect(slide(8, 1)).toEqual([undefined, '', '', '1 → (A, 1.S1), 2 → (B, 1.S1)', '']);
  });
});

test('marks a wrongly counted vote in the tally', () => {
  const branch = played(LATE_REJECTION_SCRIPT, { peers: 5, broken: ['late-rejections'] });
  expect(getSlotView(branch.snapshot, 4, 1).proposal).toMatchObject({
    votes: [4, 2, 1],
    invalidVotes: [2],
    majority: 3,
  });
});

describe('a long map', () => {
  const long = Array.from({ length: 40 }, (_, i) => i + 1).reduce<IntMap<string>>(
    (map, slot) => setAt(map, slot, `v${slot}`),
    emptyIntMap(),
  );
  const formatEntry = (value: string) => value;

  test('shows the slots around the focus and the number omitted', () => {
    expect(formatCourseSlotMap(getSlotEntries(long), 20, formatEntry)).toBe(
      '{… 17 more, 18 → v18, 19 → v19, 20 → v20, 21 → v21, … and 19 more}',
    );
  });

  test('shows its beginning, its end, or all of it', () => {
    expect(formatCourseSlotMap(getSlotEntries(long), 0, formatEntry)).toMatch(
      /^{1 → v1, .*, … and 36 more}$/,
    );
    expect(formatCourseSlotMap(getSlotEntries(long), 99, formatEntry)).toMatch(
      /^{… 36 more, 37 → v37, .* 40 → v40}$/,
    );
    expect(getEntriesAroundSlot(getSlotEntries(long).slice(0, 3), 2)).toMatchObject({
      earlier: 0,
      later: 0,
    });
    expect(formatCourseSlotMap(getSlotEntries<string>(undefined), 1, formatEntry)).toBe('{}');
  });
});
