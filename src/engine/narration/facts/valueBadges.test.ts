import { expect, test } from 'vitest';
import { NO_OP } from '#protocols/shared/kv/index';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { findBadgeForWord, getValueBadge } from './valueBadges.ts';

test('a client’s value has the same badge in the log and in a caption', () => {
  const lesson = getBundledScenarios('multi').load('stable-leader.json');
  expect(findBadgeForWord(lesson, 'a=1')).toEqual(getValueBadge(lesson, 'put("a","1") C1.1'));
  expect(findBadgeForWord(lesson, 'a+=2')).toEqual(getValueBadge(lesson, 'append("a","2") C1.2'));
  expect(findBadgeForWord(lesson, 'a=1')).not.toEqual(findBadgeForWord(lesson, 'a+=2'));
  expect(findBadgeForWord(lesson, 'leads')).toBeNull();
});

test('a value’s badge is determined by its text, however long', () => {
  const lesson = getBundledScenarios('multi').load('stable-leader.json');
  for (const value of [NO_OP, '', 'x'.repeat(100), 'append("a","2") C1.2']) {
    const face = getValueBadge(lesson, value);
    expect(getValueBadge(lesson, face.text)).toEqual(face);
    expect(face.text.length).toBeLessThan(70);
  }
  expect(getValueBadge(lesson, NO_OP).styleIndex).toBeNull();
});

test('a reconfiguration looks the same in every run, and unlike a client’s command', () => {
  const lesson = getBundledScenarios('course').load('13-pmmc-window.json');
  const badge = getValueBadge(lesson, 'reconfigure(S3 S4 S6, leaders S1)');
  expect(badge).toEqual({ text: 'use S3,S4,S6 led by S1', styleIndex: 4 });
  expect(getValueBadge(lesson, 'reconfigure(S4 S5 S6)')).toEqual({
    text: 'use S4–S6',
    styleIndex: 4,
  });
});

test('a caption names the scenario’s own reconfiguration, and other values may look like one', () => {
  const lesson = getBundledScenarios('course').load('13-reconfiguration.json');
  expect(findBadgeForWord(lesson, 'use S4–S6')).toEqual({ text: 'use S4–S6', styleIndex: 4 });
  expect(findBadgeForWord(lesson, 'use S1,S2')).toBeNull();
  expect(getValueBadge(lesson, 'use S1,S2').styleIndex).not.toBe(4);
});

const propose = (run, node, seq, value) =>
  run.act({ type: 'call', node, request: { type: 'start', seq, value } });
const getStyles = (run, values) =>
  values.map((value) => getValueBadge(run.state().scenario, value).styleIndex);

test('a value keeps its colour when a rival is proposed before it, but not in a new run', () => {
  const run = openRun({ peers: 3 });
  propose(run, 1, 0, 'X');
  run.session.playback.seek(0);
  propose(run, 3, 0, 'Y');
  expect(getStyles(run, ['X', 'Y'])).toEqual([0, 1]);
  run.session.open(run.state().scenario, null);
  propose(run, 3, 0, 'Y');
  expect(getStyles(run, ['Y'])).toEqual([0]);
});

test('neighbours differ although another branch has used all other colours', () => {
  const run = openRun({ peers: 3 });
  for (const [seq, value] of [...'ABCDEF'].entries()) propose(run, 1, seq, value);
  run.session.playback.seek(1);
  propose(run, 1, 1, 'G');
  expect(getStyles(run, ['A', 'G'])).toEqual([0, 1]);
});
