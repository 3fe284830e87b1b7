import { cross, sort } from 'd3-array';
import { expect, test } from 'vitest';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import { resolveCaption } from '#engine/session/views/caption';
import { isRejection } from '#protocols/registry/messages';
import { majoritySize } from '#protocols/shared/quorum';
import { playFaultyRun } from '#testing/engine/faultyRuns.testkit';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { listLabels } from '#testing/web/diagrams/citations.testkit';
import {
  buildSandboxTimeline,
  layOutSandboxTimeline,
  PICTURE_BOXES,
} from '#testing/web/diagrams/sandboxPicture.testkit';
import { STRONG_ARROW_COST } from '../../layout/labels/placement.ts';
import { getText } from '../../types/marks.ts';

function openExperiment(protocol, peers, title) {
  const run = openRun({ protocol });
  const experiment = getExperiments(protocol).find((one) => one.title === title);
  playExperiment(run.session, createExperimentScenario(experiment, { protocol, peers }));
  run.session.playback.pause();
  run.session.choosePicture('messages');
  return { ...run, layOut: () => layOutSandboxTimeline(run.session, PICTURE_BOXES['1366×768']) };
}

test('in multi, Crash the leader opens on the leader’s last heartbeat', () => {
  const run = openExperiment('multi', 3, 'Crash the leader');
  expect(listLabels(run.layOut())).toContainEqual(expect.stringMatching(/^heartbeat/));
});

test.each([3, 5])(
  'with %i servers, the race’s captions cite the rejections that count, and both ballots are named',
  { tags: ['slow'] },
  (peers) => {
    const run = openExperiment('basic', peers, 'Race two proposers');
    const captions = [];
    visitStops(run, () => {
      const { text, evidence } = resolveCaption(run.state());
      if (!/was rejected|have rejected/.test(text)) return;
      captions.push(text);
      const rejections = run.state().trace.messages.filter(({ message }) => isRejection(message));
      const counted = rejections.slice(0, majoritySize(peers)).map(({ id }) => id);
      expect(
        evidence.citations.map(({ ids }) => sort(ids)),
        text,
      ).toEqual([counted]);
      for (const box of Object.values(PICTURE_BOXES)) {
        const { labels } = layOutSandboxTimeline(run.session, box);
        for (const wanted of [`reject 1.S1 promised 1.S${peers}`, 'prepare 1.S1']) {
          const found = labels.filter(({ request }) => getText(request.rows) === wanted);
          expect(found.length, `${wanted} at ${box.width}: ${text}`).toBe(1);
        }
        const covering = labels.filter(({ cost }) => cost >= STRONG_ARROW_COST);
        expect(listLabels({ labels: covering }), `at ${box.width}: ${text}`).toEqual([]);
      }
    });
    expect(captions).toHaveLength(2);
  },
);

test('the lanes say which servers have no replica, if any has none', () => {
  const listRoles = (run) => run.model('messages').lanes.map(({ roles }) => roles);
  const blocked = openExperiment('pmmc', 3, 'Block garbage collection');
  expect(listRoles(blocked)).toEqual([undefined, 'replica', 'replica', 'no replica']);
  expect(listRoles(openRun({ protocol: 'pmmc' })).filter(Boolean)).toEqual([]);
});

test.each(cross(['basic', 'multi', 'pmmc'], [3, 5]))(
  'in %s with %i servers, the partition’s label covers no client at any stop',
  { tags: ['slow'] },
  (protocol, peers) => {
    const run = openExperiment(protocol, peers, 'Split the network');
    const boxes = [];
    visitStops(run, () => {
      const { labels, lanes } = run.layOut();
      const label = labels.find(({ request }) => getText(request.rows).startsWith('partition'));
      if (!label) return;
      const { y, height } = label.box;
      boxes.push(label.box);
      const covered = [101, 102].filter((id) => y < lanes.yOf(id) && lanes.yOf(id) < y + height);
      expect(covered, run.caption()).toEqual([]);
    });
    expect(boxes.length).toBeGreaterThan(0);
  },
);

test('a wait has the same name in the open band and once that is closed', {
  tags: ['slow'],
}, async () => {
  const { branch, open } = playFaultyRun('basic', 17);
  const session = await open();
  function buildAt(eventIndex) {
    session.playback.seek(eventIndex);
    return buildSandboxTimeline(session, 'messages');
  }
  const { attempts } = branch.trace;
  const names = attempts.flatMap(({ startedAt }) => {
    const later = attempts.find((one) => one.startedAt > startedAt + 8)?.startedAt ?? branch.length;
    const { waits } = buildAt(startedAt);
    const { story } = buildAt(later);
    const wait = waits.find(({ to }) => to.step === startedAt);
    const note = story.closed.flatMap(({ notes }) => notes).find(({ at }) => at.step === startedAt);
    return wait && note ? { open: wait.endLabel ?? wait.label, closed: getText(note.lines) } : [];
  });
  expect(names.map(({ closed }) => closed)).toEqual(names.map(({ open }) => open));
  expect(names.map(({ closed }) => closed)).toContain('backed off');
});
