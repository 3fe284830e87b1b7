import { describe, expect, test } from 'vitest';
import { asText, says } from '#testing/captions.testkit';
import { createLessonFixture } from '#testing/engine/session/lessonPlayer.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { SLIDE_CLICKS } from '../clicks/clickActions.ts';

const start = (peer: string, value: string) => ({ start: { peer, seq: 0, value } });
const LESSON = [
  { say: 'A' },
  start('S1', 'x'),
  { say: 'B' },
  { drop: { kind: 'prepare', to: 'S3' } },
  { deliver: { kind: 'prepare', to: 'S2' } },
  { say: 'C' },
];

function openAtSlide(slide: number, cluster: object = { delivery: 'manual', edition: 2 }) {
  const fixture = createLessonFixture(LESSON, cluster);
  fixture.telling.goToSlide(slide);
  const { session, state } = fixture;
  return {
    ...fixture,
    lose: (envelope: number) =>
      SLIDE_CLICKS.atMessage(state().snapshot, envelope)?.perform(session),
    click: (server: number) => SLIDE_CLICKS.atServer(state().snapshot, server)?.perform(session),
    messages: () => state().snapshot.world.wires.map(({ message, to }) => `${message.kind} S${to}`),
  };
}

describe('an action in the presentation', () => {
  test('rewinds to drop a message that has arrived, and stays on its slide', () => {
    const { session, telling, state, messages } = openAtSlide(2);
    const before = state();
    const prepare = before.trace.messages.find(({ fate, to }) => fate === 'received' && to === 2);
    SLIDE_CLICKS.atPastMessage(session.record, prepare).perform(session);
    expect(telling.describeActions()).toEqual(['the prepare from S1 to S2 is lost']);
    expect([messages(), state().lesson.slide, state().lesson.leftAtSlide]).toEqual([[], 2, 2]);
    telling.returnToLesson();
    expect([state().lesson, state().snapshot]).toEqual([before.lesson, before.snapshot]);
  });

  test('leaves the lesson, and is described', () => {
    const { click, lose, telling, state } = openAtSlide(1);
    click(2);
    expect(state().lesson.leftAtSlide).toBe(1);
    lose(2);
    click(2);
    expect(telling.describeActions()).toEqual([
      'S2 crashes',
      'the prepare from S1 to S3 is lost',
      'S2 restarts',
    ]);
    expect(state().toast).toBeNull();
  });

  test('leaves it even if the lesson would do the same next', () => {
    const { lose, state, messages } = openAtSlide(1);
    lose(2);
    expect([state().lesson.leftAtSlide, messages()]).toEqual([1, ['prepare S2']]);
  });

  test.each([
    ['with more to come', 1],
    ['at its end', 2],
  ])('keeps the lesson: %s', (_, slide) => {
    const { click, telling, state, said } = openAtSlide(slide);
    const before = state();
    click(1);
    telling.next();
    telling.returnToLesson();
    expect(state().snapshot).toEqual(before.snapshot);
    expect([said(), state().lesson]).toEqual([before.lesson.text, before.lesson]);
    for (let i = 0; i < 3; i++) telling.next();
    expect([said(), state().lesson.leftAtSlide]).toEqual(['C', null]);
  });

  test('goes back by single steps, and from its start to the lesson', () => {
    const { click, lose, telling, state, messages } = openAtSlide(1);
    const before = state().lesson;
    click(3);
    telling.step(1);
    lose(2);
    const seen = [messages()];
    for (let i = 0; i < 3; i++) {
      expect(state().lesson.leftAtSlide).toBe(1);
      if (i < 2) telling.step(-1);
      else telling.back();
      seen.push(messages());
    }
    expect(seen).toEqual([
      ['promise S1'],
      ['prepare S3', 'promise S1'],
      ['prepare S2', 'prepare S3'],
      ['prepare S2', 'prepare S3'],
    ]);
    expect(state().lesson).toEqual(before);
  });

  test('returns to the question that was asked', () => {
    const question = {
      question: 'Q',
      options: ['a', 'b'],
      answer: 0,
      because: 'So.',
      starred: true,
    };
    const fixture = createLessonFixture(
      [...LESSON.slice(0, 3), { ask: question }, ...LESSON.slice(3)],
      {
        delivery: 'manual',
      },
    );
    for (let i = 0; i < 2; i++) fixture.telling.next();
    SLIDE_CLICKS.atServer(fixture.state().snapshot, 3)?.perform(fixture.session);
    expect(fixture.state().lesson.question).toBeNull();
    fixture.telling.back();
    expect(fixture.said()).toBe('Q');
  });

  test('returns from a run that was changed elsewhere, as after a reload', () => {
    const { session, telling, said, state } = openAtSlide(1);
    session.actions.perform({ type: 'crash', node: 2 }, 'Killed S2.');
    telling.back();
    expect([said(), state().lesson.leftAtSlide]).toEqual(['B', null]);
    telling.next();
    expect(said()).toBe('C');
  });
});

describe('stepping in a what-if', () => {
  test('delivers the oldest message, and skips the retries that reach nobody', () => {
    const { click, telling, messages } = openAtSlide(1);
    click(3);
    telling.step(1);
    expect(messages()).toEqual(['prepare S3', 'promise S1']);
    telling.step(1);
    // A message to a crashed server is not visible, so the next visible event is the promise.
    expect(messages()).toEqual(['accept S2', 'accept S3']);
    click(2);
    telling.next();
    expect(telling.describeStop()).toBe(
      asText(says.noMajority({ up: 1, total: 3, verb: 'is', needed: 2 }), '.'),
    );
  });

  test('follows the simulation and ignores the script', () => {
    const { click, telling, state } = openAtSlide(1, {});
    click(2);
    for (let i = 0; i < 4; i++) telling.next();
    expect(state().snapshot.world.nodes.map(({ status }) => status)).toEqual([
      'up',
      'crashed',
      'up',
    ]);
    expect(telling.describeActions()).toEqual(['S2 crashes']);
  });

  test('skips invisible events when going back', async () => {
    const page = await openTestPage('scenario=multi/clearing-3', {
      prefersReducedMotion: () => true,
    });
    const { lessonPlayer } = page.session;
    lessonPlayer.goToSlide(3);
    const [decision] = page
      .state()
      .snapshot.world.wires.filter(({ message }) => message.kind === 'decision');
    SLIDE_CLICKS.atMessage(page.state().snapshot, decision?.id ?? 0)?.perform(page.session);
    const { eventIndex } = page.state();
    lessonPlayer.next();
    expect(page.state().eventIndex).toBeGreaterThan(eventIndex + 1);
    lessonPlayer.back();
    expect(page.state().eventIndex).toBe(eventIndex);
  });
});
