import { median } from 'd3-array';
import { expect, test } from 'vitest';
import { digestSnapshot } from '#engine/scenario/sharing/digests';
import { isHeartbeat } from '#engine/snapshot/messageTitles';
import { LESSON_IDS, loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createLessonFixture } from '#testing/engine/session/lessonPlayer.testkit';
import { IS_FULL_DEPTH, sampleCases } from '#testing/lib/scale.testkit';
import { SLIDE_CLICKS } from './clickActions.ts';

/** A drop of the latest message, and a crash of a server that changes from slide to slide. */
function listClicks({ session, state }, slide) {
  const { snapshot, trace, eventIndex } = state();
  const up = snapshot.world.nodes.filter(({ status }) => status === 'up');
  const inFlight = snapshot.world.wires.findLast(({ message }) => !isHeartbeat(message));
  const arrived = trace.messages.findLast(
    ({ fate, endEventIndex, message }) =>
      fate === 'received' && endEventIndex <= eventIndex && !isHeartbeat(message),
  );
  return [
    inFlight
      ? SLIDE_CLICKS.atMessage(snapshot, inFlight.id)
      : arrived && SLIDE_CLICKS.atPastMessage(session.record, arrived),
    up.length > 0 && SLIDE_CLICKS.atServer(snapshot, up[slide % up.length].address),
  ].filter(Boolean);
}

function* tryEverySlide(id) {
  const lesson = createLessonFixture(loadBundled(id));
  const { session, state, telling } = lesson;
  for (let slide = 0; slide < state().lesson.slides; slide++) {
    telling.goToSlide(slide);
    if (session.exercise.getAttempt()) continue;
    const getPlace = () => [state().lesson.slide, digestSnapshot(state().snapshot)];
    // A short what-if is part of its slide, so it ends where Next would have led.
    if (state().scenario.playback?.shortWhatIfs && slide < state().lesson.slides - 1)
      telling.next();
    const destination = getPlace();
    telling.goToSlide(slide);
    for (const click of listClicks(lesson, slide)) {
      telling.goToSlide(slide);
      click.perform(session);
      const name = `${id}, slide ${slide + 1}: ${telling.describeActions()}`;
      const captions = [];
      while (state().lesson.leftAtSlide !== null && captions.length < 100) {
        captions.push(telling.describeStop());
        telling.next();
      }
      expect(getPlace(), name).toEqual(destination);
      expect(captions.at(-1), name).toMatch(/\w.*\.$/);
      yield { name, presses: captions.length, captions };
    }
  }
}

test('from every slide, a drop and a crash end with an outcome and return to the lesson', () => {
  const whatIfs = sampleCases(LESSON_IDS).flatMap((id) => [...tryEverySlide(id)]);
  const long = whatIfs.filter(({ presses }) => presses > 12);
  expect(long.filter(({ presses }) => presses > 18)).toEqual([]);
  if (!IS_FULL_DEPTH) return;
  expect(median(whatIfs, ({ presses }) => presses)).toBeLessThanOrEqual(5);
  expect(long.length / whatIfs.length).toBeLessThan(0.02);
}, 600_000);
