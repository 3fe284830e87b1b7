/**
 * The names by which playlists refer to the fixed figures in
 * `src/web/screens/presentation/figures/registry.ts`.
 */
export const FIGURE_NAMES = [
  'replicas',
  'last-seat',
  'proof-cases',
  'proof-chosen',
  'proof-induction',
  'proof-not-chosen',
  'proof-argument',
  'veto',
  'yes-votes',
  'blocked',
  'raft-log',
  'raft-election',
  'snapshot',
  'state-transfer',
  'three-stores',
  'two-writes',
  'crossed-writes',
  'one-log',
  'instances',
  'raft-same-history',
  'raft-same-election',
  'byzantine-quorums',
  'lab-layers',
] as const;

export type FigureName = (typeof FIGURE_NAMES)[number];

/**
 * The names of the figures in `FIXED_FIGURES`, which only pass fixed data to the shared diagram
 * components.
 */
export type FixedFigureName = Exclude<FigureName, `proof-${string}` | 'lab-layers'>;

/**
 * A slide that shows text or a fixed figure instead of a simulation. It is written in the same
 * Markdown subset as a playlist's text slides.
 */
export interface SlideText {
  readonly heading: string;
  readonly text: string;
  readonly notes: string;
  /**
   * A figure that fills the slide. If it is set, `text` becomes the figure's caption and `heading`
   * is only for screen readers.
   */
  readonly figure?: FigureName;
  /**
   * The values in the figure, such as "a=x", that are coloured where the caption mentions them.
   * Their order determines their colours.
   */
  readonly values?: readonly string[];
  /**
   * How many presses of *Next* advance the figure before *Next* moves on to the following slide.
   */
  readonly steps?: number;
}

/** The slides of a lesson between its title and its recap. */
export interface LessonContent {
  /** The ids of the lesson's scenarios, in the order in which they are presented. */
  readonly scenarios: readonly string[];
  /** The text slides that come right after the title slide. */
  readonly textFirst?: readonly SlideText[];
  /** Maps the id of a scenario to the text slides that follow that scenario. */
  readonly textAfter?: Readonly<Record<string, SlideText | readonly SlideText[]>>;
}

/** An entry of a lesson's outline. */
export interface LessonSection {
  readonly title: string;
  /** The number of the section's first slide, counting from 1 as links do. */
  readonly slide: number;
}

/** A lesson of the course: one or more scenarios that are presented in order, as one slide deck. */
export interface CourseLesson extends LessonContent {
  readonly title: string;
  /** The question that the lesson answers, in one sentence. */
  readonly summary: string;
  /**
   * The lesson's earlier released versions, oldest first, if slides have been added, removed or
   * reordered since. Playlists and embeds that refer to one of those versions keep showing its
   * slides. A version without text slides can be given as just its list of scenario ids.
   */
  readonly formerly?: readonly (LessonContent | readonly string[])[];
  /**
   * The sections of the lesson's outline, at most seven. The outline adds an entry for the recap by
   * itself.
   */
  readonly sections: readonly LessonSection[];
  /** What to remember, in two to four sentences. Shown on the last slide. */
  readonly recap: readonly string[];
  /** The ids of scenarios in the library that explore the lesson's topic further. */
  readonly related: readonly string[];
  /** Whether the lesson's recap slide also links to the *Be the network* game. */
  readonly offersBeTheNetwork?: true;
  /**
   * Whether the lesson's recap slide has a button that opens the sandbox in its *Paxos library
   * alone* mode.
   */
  readonly offersLibrary?: true;
}

export interface CoursePart {
  readonly title: string;
  /** The programming lab that this part of the course prepares students for. */
  readonly lab?: string;
  /** The file name of this part's lecture playlist in `public/playlists`, without `.json`. */
  readonly playlist: string;
  readonly lessons: readonly CourseLesson[];
}
