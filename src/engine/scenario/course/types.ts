/** The fixed pictures in `src/web/screens/presentation/figures/registry.ts`, as playlists name them. */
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

/** The figures that are only models of the shared diagrams. */
export type FixedFigureName = Exclude<FigureName, `proof-${string}` | 'lab-layers'>;

/** A slide without a run, in the Markdown subset of a playlist's text slides. */
export interface SlideText {
  readonly heading: string;
  readonly text: string;
  readonly notes: string;
  /** Fills the slide. `text` is then its caption, and `heading` is for screen readers. */
  readonly figure?: FigureName;
  /** The figure's values that the caption marks, in the order of their colours. */
  readonly values?: readonly string[];
  /** How often Next changes the figure before it leaves the slide. */
  readonly steps?: number;
}

/** The slides of a lesson between its title and its recap. */
export interface LessonContent {
  /** Scenario ids. The first one opens the lesson. */
  readonly scenarios: readonly string[];
  /** Text slides right after the title. */
  readonly textFirst?: readonly SlideText[];
  /** Text slides, by the id of the scenario that they follow. */
  readonly textAfter?: Readonly<Record<string, SlideText | readonly SlideText[]>>;
}

/** An entry of a lesson's outline. */
export interface LessonSection {
  readonly title: string;
  /** Its first slide, numbered from 1 as in links. */
  readonly slide: number;
}

/** A lesson of the course: one or more scenarios that are presented in order, as one slide deck. */
export interface CourseLesson extends LessonContent {
  readonly title: string;
  /** The question that the lesson answers, in one sentence. */
  readonly summary: string;
  /**
   * Its released versions, oldest first, if slides have been added, removed or reordered since.
   * Playlists and embeds that name those versions keep their slides. For a version without text
   * slides, the `scenarios` are enough.
   */
  readonly formerly?: readonly (LessonContent | readonly string[])[];
  /** Up to seven. The outline adds the recap. */
  readonly sections: readonly LessonSection[];
  /** What to remember, in two to four sentences. Shown on the last slide. */
  readonly recap: readonly string[];
  /** Ids of library scenarios that go further. */
  readonly related: readonly string[];
  /** Its recap also links to *Be the network*. */
  readonly offersBeTheNetwork?: true;
  /** Whether its recap leads to the sandbox's *Paxos library alone*. */
  readonly offersLibrary?: true;
}

export interface CoursePart {
  readonly title: string;
  /** The lab that this part prepares for. */
  readonly lab?: string;
  /** The name of its lecture playlist in `public/playlists`, without `.json`. */
  readonly playlist: string;
  readonly lessons: readonly CourseLesson[];
}
