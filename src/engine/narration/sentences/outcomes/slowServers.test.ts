import { cross } from 'd3-array';
import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { buildScaledTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { SERVER_COMMANDS } from '../../../../web/services/commands/clusterCommands.ts';
import { getCommand } from '../../../../web/services/commands/command.ts';
import { createNetworkScenario } from '../../../session/sandbox/networkRun.ts';
import { startOver } from '../../../session/sandbox/newRun.ts';
import { getLeaders } from '../../../snapshot/requestOutlook.ts';

const readCaption = (run) => run.caption().replaceAll('\u00a0', ' ');

function putWithSlow(nodes, options) {
  const run = openRun(options);
  run.act({ type: 'slow', nodes });
  run.goByPhase();
  run.call();
  run.goByPhase();
  return run;
}

test('a slow follower delays no request, and its late vote has a label', () => {
  const run = putWithSlow([3], { protocol: 'multi' });
  expect(readCaption(run)).toBe(
    'S3 is slow, but the others were a majority, so the request took the usual 40 ms.',
  );
  const { arrows, clock, spans } = buildScaledTimeline(run.session);
  const vote = arrows.find(({ id }) => run.state().trace.messages[id - 1].from === 3);
  expect(vote.end.time - vote.sent.time).toBeCloseTo(50);
  expect(JSON.stringify(vote.lines)).toContain('accepted');
  expect(clock.ruler.to - clock.ruler.from).toBeCloseTo(40);
  expect(spans.filter(({ kind }) => kind === 'slow')).toMatchObject([{ lane: 3, to: null }]);
});

test('a slow leader delays a request, and stays', { tags: ['slow'] }, () => {
  expect(readCaption(putWithSlow([2], { protocol: 'multi' }))).toBe(
    'With S2 slow, the request took 120 ms instead of the usual 40 ms. S2 stays leader: its heartbeats are late, but still 25 ms apart.',
  );
});

test('a slow server that is down is not called slow', { tags: ['slow'] }, () => {
  const run = openRun({ protocol: 'multi' });
  run.act({ type: 'slow', nodes: [3] });
  run.act({ type: 'crash', node: 3 });
  run.goByPhase();
  run.call();
  run.goByPhase();
  expect(run.caption()).toContain('a=x');
  expect(run.caption()).not.toContain('slow');
});

test('an idle run rests only after two late heartbeats', { tags: ['slow'] }, () => {
  const run = openRun({ protocol: 'multi' });
  run.act({ type: 'slow', nodes: [2] });
  run.rest();
  const late = run
    .state()
    .trace.messages.filter(({ to, sentAt, endedAt }) => to === 1 && endedAt - sentAt === 50_000);
  expect(late).toHaveLength(2);
  expect(run.caption()).toContain('S2 stays leader');
});

test.each(sampleCases(cross(PROTOCOL_NAMES, [3, 5], [[1], [2], [3], [2, 3]])))(
  'in %s with %i servers, of which %j are slow, the caption compares true times',
  { tags: ['slow'] },
  (protocol, peers, nodes) => {
    const run = putWithSlow(nodes, { protocol, peers });
    const caption = run.caption();
    expect(caption).toContain('the usual');
    expect(findFalseSentences(caption, observeRun(run))).toEqual([]);
    const hasSlowLeader = nodes.includes(getLeaders(run.state().snapshot.world)[0]);
    if (nodes.length === 1) expect(caption.includes('stays leader'), caption).toBe(hasSlowLeader);
  },
);

test('Start over clears a slow server, and manual delivery offers none', { tags: ['slow'] }, () => {
  const { session, state, act } = openRun({});
  const slowDown = getCommand(SERVER_COMMANDS, 'slow');
  act({ type: 'slow', nodes: [1] });
  expect(slowDown.isEnabled(state().snapshot, 1)).toBe(false);
  startOver(session);
  expect(slowDown.isEnabled(state().snapshot, 1)).toBe(true);
  session.open(createNetworkScenario(3), null);
  expect(slowDown.isEnabled(state().snapshot, 1)).toBe(false);
});
