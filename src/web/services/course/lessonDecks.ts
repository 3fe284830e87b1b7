import {
  findLatestVersion,
  findLesson,
  formatLessonTitle,
  getTextsAfter,
  type LessonVersion,
} from '#engine/scenario/course/course';
import { TOUR_TITLE } from '#engine/scenario/course/tour';
import type { SlideText } from '#engine/scenario/course/types';
import type { Scenario } from '#engine/scenario/format/index';
import { encodePlaylist } from '#engine/scenario/format/playlist';
import { digestScenario } from '#engine/scenario/sharing/digests';
import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';
import {
  getLessonRecapSlide,
  getLessonTitleSlide,
  getScenarioSlides,
  isRunSlide,
  type LoadedSlide,
} from '#engine/session/lesson/playlistSlides';
import type { PageOptions } from '../pageSession.ts';

type LoadScenario = PageOptions['loadScenario'];

/**
 * Loads scenarios together with their deck, which is the sequence of slides of the lesson or tour
 * that they belong to. This lets a course scenario be presented within its lesson.
 */
export interface LessonDecks {
  /**
   * Loads a scenario. It also fetches the other scenarios of the same lesson, so that `findDeck`
   * can be synchronous.
   */
  readonly loadScenario: LoadScenario;
  /**
   * Returns the deck of the lesson that a scenario belongs to. The deck is positioned at its
   * beginning for the lesson's first scenario, and otherwise at the scenario's first slide. Returns
   * null if the scenario is in no lesson, or if its settings have been changed.
   */
  findDeck(scenario: Scenario, id: string | null): ActivePlaylist | null;
}

export function createLessonDecks(download: LoadScenario): LessonDecks {
  const fetched = new Map<string, Scenario>();
  const pending = new Map<string, ReturnType<LoadScenario>>();

  /**
   * Downloads a scenario, sharing any download of it that is in progress. A deck requests all of
   * its scenarios at once, and each of those requests also prefetches the others.
   */
  const load: LoadScenario = (id, digest) => {
    if (digest !== undefined) return download(id, digest);
    const loading = pending.get(id) ?? download(id).finally(() => pending.delete(id));
    pending.set(id, loading);
    return loading;
  };

  async function prefetch(id: string): Promise<void> {
    if (fetched.has(id)) return;
    const loaded = await load(id);
    if ('scenario' in loaded) fetched.set(id, loaded.scenario);
  }

  return {
    async loadScenario(id, digest) {
      const ids = findLatestVersion(id)?.scenarios ?? [];
      const others = ids.filter((one) => one !== id || digest !== undefined);
      const [loaded] = await Promise.all([load(id, digest), ...others.map(prefetch)]);
      if (others.length < ids.length && 'scenario' in loaded) fetched.set(id, loaded.scenario);
      return loaded;
    },
    findDeck(scenario, id) {
      const version = id !== null && findLatestVersion(id);
      const original = id !== null && fetched.get(id);
      if (!version || !original) return null;
      if (digestScenario(original) !== digestScenario(scenario)) return null;
      const scenarios = version.scenarios.map((one) => (one === id ? scenario : fetched.get(one)));
      if (!scenarios.every((one) => one !== undefined)) return null;
      const deck = createDeck(version, scenarios);
      const first = deck.slides.findIndex(
        (slide) => isRunSlide(slide) && slide.scenario === scenario,
      );
      return id === version.scenarios[0] ? deck : { ...deck, at: first };
    },
  };
}

/**
 * Builds the deck (the sequence of slides) for a version of a lesson or for the tour, positioned at
 * its first slide. A lesson gets a title slide and a recap slide. The tour has no title slide, and
 * supplies its own recap.
 * @param scenarios the loaded scenarios of `version`, in its order
 */
export function createDeck(version: LessonVersion, scenarios: readonly Scenario[]): ActivePlaylist {
  const lesson = findLesson(version.id);
  const toSlide = (text: SlideText): LoadedSlide => ({ kind: 'text', ...text });
  const slides = [
    ...(lesson ? [getLessonTitleSlide(lesson)] : []),
    ...(version.textFirst ?? []).map(toSlide),
    ...scenarios.flatMap((scenario, i) => {
      const id = version.scenarios[i] as string;
      return [...getScenarioSlides(scenario, id), ...getTextsAfter(version, id).map(toSlide)];
    }),
    ...(lesson ? [getLessonRecapSlide(lesson)] : []),
  ];
  const title = getDeckTitle(version);
  return { title, slides, file: encodeDeckFile(version), lesson: version.id, at: 0 };
}

function getDeckTitle({ id }: LessonVersion): string {
  const lesson = findLesson(id);
  return lesson ? formatLessonTitle(lesson) : TOUR_TITLE;
}

export const encodeDeckFile = (version: LessonVersion): string =>
  encodePlaylist({ title: getDeckTitle(version), beats: [{ lesson: version.id }] });
