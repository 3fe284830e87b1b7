import { describe, expect, test } from 'vitest';
import { getSlides } from '#engine/history/slides';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { ALGORITHM } from '#engine/scenario/course/paxosRules';
import { getExecutedLines, type RolePseudocode } from '#protocols/shared/pseudocode';
import { createLessonFixture } from '#testing/engine/session/lessonPlayer.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { findLatestStep, getSlideCode, isRoutineStep } from './slideCode.ts';

/** What fits one column of a 1280×720 screen at 20 px. */
const MAX_ROWS = 18;
const MAX_LINE_LENGTH = 44;

async function open(id: string) {
  const { session, state } = await openTestPage(`scenario=${id}&view=stage`);
  const code = () => getSlideCode(state().scenario, state().snapshot);
  const lines = () => code().pages.flatMap(({ roles }) => roles.flatMap((role) => role.lines));
  const step = (servers: number[], seq: number | null = null, includesHeartbeats = false) =>
    findLatestStep(
      code().pages,
      { servers, seq, includesHeartbeats },
      state().eventIndex,
      session.record,
    );
  return { session, state, code, lines, step };
}

const countRows = (roles: readonly RolePseudocode[]) =>
  roles.reduce((rows, { lines }) => rows + 1 + lines.length, 0);

/** The rows of the longer column. A role on its own breaks between handlers, and has no heading. */
function countColumnRows(roles: readonly RolePseudocode[]) {
  if (roles.length > 1) return Math.max(countRows(roles.slice(0, 1)), countRows(roles.slice(1)));
  const [{ lines }] = roles;
  const breaks = [...lines.keys()].filter((index) => lines[index].indent === 0);
  return Math.min(...breaks.map((index) => Math.max(index, lines.length - index)));
}

describe.each(COURSE_LESSONS)('lesson $number', ({ scenarios }) => {
  test.each(scenarios)('every slide of %s has short code that its servers run', async (id) => {
    const { session, state, code, lines } = await open(id);
    for (const slide of getSlides(state().scenario).keys()) {
      session.lesson.goToSlide(slide);
      const { pages, hidesBug } = code();
      expect(hidesBug).toBe(false);
      expect(pages).not.toEqual([]);
      for (const { roles } of pages) {
        for (const role of roles) expect(role.lines).not.toEqual([]);
        expect(countColumnRows(roles)).toBeLessThanOrEqual(MAX_ROWS);
      }
      for (const { text, indent } of lines()) {
        expect(2 * indent + text.length, text).toBeLessThanOrEqual(MAX_LINE_LENGTH);
        expect(text).not.toMatch(/pre-vote|\blease|\bping|\bpoll|\b[nv]_[pa]\b/);
      }
      const hasBug = (state().snapshot.world.broken ?? []).length > 0;
      expect(lines().some(({ isChanged }) => isChanged)).toBe(hasBug);
    }
  });
});

test('each rule of “The whole algorithm” has a line, which its bug changes', async () => {
  const bugs = [...ALGORITHM.text.matchAll(/#scenario=(bugs\/[\w-]+)/g)].map(([, id]) => id);
  expect(bugs).toHaveLength(12);
  for (const id of bugs) expect((await open(id)).code().hidesBug, id).toBe(false);
});

test('a wrong idea’s line is marked in place of the correct one', async () => {
  const { session, lines, step } = await open('course/11-short-replies');
  session.lesson.goToSlide(5);
  const executed = getExecutedLines(lines(), step([3])?.rules ?? []);
  expect([...executed].map(({ text, isChanged = false }) => [text, isChanged])).toEqual([
    ['on accept(ballot, slot, value):', false],
    ['if ballot = promised:', false],
    ['else: reply P2B(promised, slot)', true],
  ]);
});

test('admits a bug that changes no line', async () => {
  expect((await open('bugs/count-replies')).code().hidesBug).toBe(true);
});

test('shows garbage collection and the key/value server only where a lesson has them', async () => {
  const titles = async (id: string) => (await open(id)).code().pages.map(({ title }) => title);
  expect(await titles('course/03-highest-ballot')).toEqual(['Paxos']);
  expect(await titles('course/06-holes')).toEqual(['Paxos', 'Key/value server']);
  expect(await titles('course/08-garbage-collection-min')).toEqual(['Paxos', 'Garbage collection']);
});

test('finds what a server did last, even if others have acted since', async () => {
  const { session, step } = await open('introduction');
  expect(step([2, 3], 0)).toBeNull();
  session.lesson.goToSlide(2);
  expect(step([2, 3], 0)).toMatchObject({ server: 2, rules: ['acceptor.promise'] });
  expect(step([1, 2, 3], 0)?.server).toBe(1);
  expect(step([2], 1)).toBeNull();
});

test.each(['course/10-takeover', 'course/09-stable-leader-clients'])(
  'in %s, a leader’s step opens its tab, and a follower’s vote does not',
  async (id) => {
    const { session, state, step } = await open(id);
    session.lesson.goToSlide(getSlides(state().scenario).length - 1);
    const pagesByStep = { candidate: new Set(), leader: new Set(), follower: new Set() };
    for (let at = state().eventIndex; at > 0; at--) {
      session.playback.seek(at);
      const { rules = [], page } = step([1, 2, 3, 4, 5]) ?? {};
      const hasRun = (pattern) => rules.some((rule) => pattern.test(rule));
      if (hasRun(/^leader.(elect|lead|stepDown)$/)) pagesByStep.candidate.add(page);
      else if (hasRun(/^leader.(propose|decide)$/)) pagesByStep.leader.add(page);
      else if (hasRun(/^acceptor/) && !hasRun(/^service/)) pagesByStep.follower.add(page);
    }
    expect(pagesByStep).toEqual({
      candidate: new Set(['Election']),
      leader: new Set(['Leader']),
      follower: new Set(['Acceptor and learner']),
    });
  },
);

test('a late reply has a line, but does not take the marks from the step before it', async () => {
  const { session, state, lines, step } = await open('why-paxos/one-request');
  expect(lines().flatMap(({ rules }) => rules)).toContain('proposer.ignoreReply');
  session.lesson.setSteppingMode('events');
  const isLateReply = () =>
    session.record.recordAt(state().eventIndex)?.explanations[0]?.rule === 'proposer.ignoreReply';
  for (let i = 0; i < 40 && !isLateReply(); i++) session.playback.step();
  expect(isLateReply()).toBe(true);
  expect(step([1, 2, 3], 0, true).eventIndex).toBeLessThan(state().eventIndex);
});

test('a step is routine only if it has nothing but heartbeats', () => {
  const script = [
    { say: 'Start' },
    { run: 2000 },
    { say: 'Elected' },
    { run: 500 },
    { say: 'Idle' },
  ];
  const { session, state } = createLessonFixture(script, { protocol: 'multi' });
  const routine = [0, 1, 2].map((slide) => {
    session.lesson.goToSlide(slide);
    return isRoutineStep(state().lesson, state().eventIndex, session.record);
  });
  expect(routine).toEqual([false, false, true]);
});

test('of the servers that apply a request, only the one that replies has that line marked', async () => {
  const { session, lines, step } = await open('why-paxos/one-request');
  const reply = lines().filter(({ text }) => text.includes('is open: reply'));
  const markedByServer = {};
  session.lesson.setSteppingMode('events');
  for (let i = 0; i < 40; i++) {
    session.playback.step();
    const latest = step([1, 2, 3], 0, true);
    if (latest?.rules.some((rule) => reply[0].rules.includes(rule)))
      markedByServer[latest.server] = getExecutedLines(reply, latest.rules, latest.effects).size;
  }
  expect(markedByServer).toEqual({ 1: 1, 2: 0, 3: 0 });
});
