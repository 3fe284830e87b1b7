import { createRun } from '../../scenarios/run';
import type { EncodedLink } from '../../scenarios/share/link/codec';
import { encodeLink } from '../../scenarios/share/link/share';
import type { Recording } from '../../scenarios/share/record/record';
import { doSlice, replay } from '../../scenarios/share/replay';
import { type Draft, draftOf, isWritten, storyOf } from '../session/draft';
import type { Session } from '../session/session';
import { rest } from './browser';
import { recording } from './files';
import { thingSchema } from './sharing';

/** A long run is written down so many events at a time, and the page stays awake. */
const EVENTS = 10;

async function atLeisure<R>(work: Generator<unknown, R, void>): Promise<R> {
  for (;;) {
    const done = doSlice(work, EVENTS);
    if (done !== null) return done;
    await rest();
  }
}

/** Captures the shown branch and what is written about it, to be recorded as a lesson event by event. */
export function storyRecording(
  session: Pick<Session, 'record' | 'store'>,
  draft: Draft | null,
): ReturnType<typeof recording> {
  const { speed, scenario } = session.store.getState();
  const { title, summary } = draftOf(draft, session.record.told());
  return recording(session, draft, {
    title: title?.trim() || scenario.title,
    ...(summary !== null && { summary: summary.trim() }),
    playback: { speed, step: 'beats' },
  });
}

/** The shown branch as a scenario of its own that is told beat by beat, with everything that was written about it. */
export const recordStory = (...of: Parameters<typeof storyRecording>): Promise<Recording> =>
  atLeisure(storyRecording(...of));

/**
 * That story as the text of a link.
 * @param cursor where it opens
 */
export async function encodeStory(
  session: Session,
  draft: Draft | null,
  cursor = session.store.getState().depth,
): Promise<EncodedLink> {
  const { selection } = session.store.getState();
  const { scenario, ending, refused } = await recordStory(session, draft);
  if (refused) return { ok: false, ...refused };
  const course = { deviations: [], length: ending.depth };
  const there = Math.min(cursor, course.length);
  const played = replay(createRun(scenario, true), { ...course, length: there });
  const { moment } = await atLeisure(played);
  return encodeLink(
    { scenario, origin: null, course, cursor: there, moment, selection },
    thingSchema,
  );
}

/** The same at the present moment; null while nothing is written about what is shown. */
export async function encodeWritten(
  session: Session,
  draft: Draft | null,
): Promise<EncodedLink | null> {
  return isWritten(draft, session.record.told()) ? encodeStory(session, draft) : null;
}

/** Opens the shown branch as that story, at the same moment; where nothing is written, it stays as it is. */
export async function tellWritten(session: Session, draft: Draft | null): Promise<void> {
  const told = session.record.told();
  if (!isWritten(draft, told) || storyOf(draft, told).length === 0) return;
  const { depth } = session.store.getState();
  const { scenario, ending, refused } = await recordStory(session, draft);
  // Something else was opened meanwhile.
  if (session.record.told().run !== told.run) return;
  const course = { deviations: [], length: ending.depth };
  const there = Math.min(depth, ending.depth);
  const stopped = refused
    ? refused.reason
    : await session.openCourse(scenario, null, course, there, null);
  if (stopped) session.notices.tell(`The story cannot be told whole: ${stopped}.`);
}
