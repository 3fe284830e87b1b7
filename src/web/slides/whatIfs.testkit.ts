import { getMessageFateAt } from '#engine/history/runTrace';
import { resolveSlideHighlight } from '#engine/narration/facts/focus/slideHighlight';
import { resolveSlideOptions } from '#engine/session/lesson/slideOptions';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createLessonFixture } from '#testing/engine/session/lessonPlayer.testkit';
import { layoutTimeline } from '../diagrams/timeline/layout/layout.ts';
import { SLIDE_CLICKS } from '../services/clicks/clickActions.ts';
import { selectSlideMessages } from './slideMessages.ts';
import { buildSlideTimeline, findFocusStep } from './timeline/slideTimeline.ts';
import { getWhatIfHighlight } from './timeline/whatIfMessages.ts';

/** The layout options for a slide's timeline when it is beside a log. Sizes are in em. */
const ROOM = { width: 38, height: 20, spacing: 'even', zoom: 1, maxStretch: 4 };

function listDrawnIds({ arrows = [], columns, firstStep }) {
  const marks = columns?.columns.flatMap((column) => column.marks) ?? [];
  const inColumns = marks.flatMap(({ message, request, answer }) => [message, request, answer]);
  const inView = arrows.filter(({ end }) => end.step >= firstStep);
  return [...inView, ...inColumns].flatMap((one) => one?.id ?? []);
}

/**
 * Builds the current slide as the presentation does. The result's `drawn` lists the messages in its
 * timeline or, if it has no timeline, in its cluster diagram.
 */
function readFrame({ session, state, telling }) {
  const { scenario, trace, eventIndex, snapshot, lesson } = state();
  const { leftAtEvent, slide } = lesson;
  const records = session.record;
  const source = { scenario, trace, eventIndex, snapshot, records, vocabulary: 'papers' };
  const options = resolveSlideOptions(scenario, { slide });
  const pointed = resolveSlideHighlight(snapshot, options.point, trace.messages);
  const highlight =
    pointed && leftAtEvent ? getWhatIfHighlight(pointed, source, leftAtEvent) : pointed;
  const focusStep = findFocusStep(state(), records.getSlideEventIndex);
  const model = options.diagrams.includes('timeline')
    ? buildSlideTimeline(source, focusStep, options, highlight, leftAtEvent)
    : null;
  const step = { trace, from: eventIndex - 1, to: eventIndex };
  const inCluster = options.diagrams.includes('cluster')
    ? selectSlideMessages(snapshot, options, highlight?.messages ?? null, step).shown
    : [];
  // The layout cuts off what does not fit. It is slow, and the outcome has the most arrows.
  const inView = model && telling.hasWhatIfEnded() ? layoutTimeline(model, ROOM).model : model;
  const ids = new Set(inView ? listDrawnIds(inView) : inCluster.map(({ id }) => id));
  const drawn = [...ids].map((id) => {
    const message = trace.messages[id - 1];
    return { ...message, fate: getMessageFateAt(message, eventIndex) };
  });
  const caption = leftAtEvent ? telling.describeStop() : lesson.text;
  return { ...source, options, model, drawn, caption, leftAtEvent };
}

/**
 * For each message that a slide of the lesson draws, drops that message and yields the frames that
 * the presentation then shows, up to the outcome.
 */
export function* tryEveryDrop(id, onlySlide?: number) {
  const lesson = createLessonFixture(loadBundled(id));
  const { session, state, telling } = lesson;
  if (state().scenario.challenge) return;
  for (let index = 0; index < state().lesson.slides; index++) {
    if (index !== (onlySlide ?? index)) continue;
    telling.goToSlide(index);
    const slide = readFrame(lesson);
    for (const dropped of slide.drawn) {
      telling.goToSlide(index);
      const click =
        dropped.fate === 'underWay'
          ? SLIDE_CLICKS.atMessage(slide.snapshot, dropped.id)
          : SLIDE_CLICKS.atPastMessage(session.record, dropped);
      if (!click) continue;
      click.perform(session);
      const { toast } = state();
      const frames = [readFrame(lesson)];
      while (!telling.hasWhatIfEnded()) {
        telling.next();
        frames.push(readFrame(lesson));
      }
      const actions = telling.describeActions();
      const name = `slide ${index + 1}, message ${dropped.id}: ${actions}`;
      yield { name, slide, dropped, frames, actions, toast };
    }
  }
}
