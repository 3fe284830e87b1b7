import { getProtocol } from '#protocols/registry/protocols';
import { getQuestions, type QuizQuestion } from '../../history/questions.ts';
import { getSlides, type Slide } from '../../history/slides.ts';
import type { TimelinePicture } from '../../narration/facts/focus/pictures.ts';
import type {
  DrawingKeys,
  DrawName,
  HideName,
  MessagePattern,
  PeerName,
  Scenario,
  ScriptHighlightTarget,
} from '../../scenario/format/index.ts';
import { LOG_PART_NAMES, type LogPartName } from '../../scenario/format/types.ts';
import { getRunOutline, type RunOutline } from './runOutline.ts';

export type SlideDiagram = 'cluster' | 'timeline' | 'log' | 'votes';

/** An optional field or annotation in a server's row of the log diagram. */
export type LogPart = LogPartName | 'window';

/**
 * The options that control what a slide's diagrams draw. They are derived from the author's drawing
 * options and from the run, never from the text of a caption.
 */
export interface SlideOptions {
  /** The diagrams that the slide shows, in reading order. */
  readonly diagrams: readonly SlideDiagram[];
  /**
   * The server whose state machines this slide draws, if any. `hasRoomForMachines` is true if any
   * slide of the scenario draws some, so that space is reserved for them.
   */
  readonly machines: PeerName | null;
  readonly hasRoomForMachines: boolean;
  readonly point: readonly ScriptHighlightTarget[] | null;
  /** Whether heartbeats, acknowledgements and resends are drawn even if they change nothing. */
  readonly showsHeartbeats: boolean;
  /**
   * Which timers are drawn: those that fired since the previous slide (`fired`), earlier and
   * running ones as well (`all`), or none.
   */
  readonly timers: 'fired' | 'all' | 'none';
  /**
   * Whether the timeline shows all its text labels along the servers' lines. If false, it labels
   * only changes of status and chosen values.
   */
  readonly showsNotes: boolean;
  readonly showsDropped: boolean;
  /** Whether the timeline also shows the events of earlier slides. */
  readonly showsPast: boolean;
  /**
   * Whether the timeline keeps the whole run visible and labelled. It is then laid out as on the
   * last slide, so that arrows do not move.
   */
  readonly isGrowing: boolean;
  /** Whether the diagrams use the word "answer" instead of "promise". */
  readonly hasAnswers: boolean;
  readonly hiddenMessages: readonly MessagePattern[];
  /** The messages that the timeline draws pale, like those of earlier slides. */
  readonly paleMessages: readonly MessagePattern[];
  /** Whether a message's label names its slot. */
  readonly namesSlots: boolean;
  /**
   * Whether a message's label includes the progress piggybacked on it: how far the log is decided,
   * applied or released for garbage collection (Done).
   */
  readonly showsPiggyback: boolean;
  /**
   * The view in which the timeline draws the run. The *Ballots* view shows the slot that the slide
   * highlights.
   */
  readonly picture: TimelinePicture;
  /**
   * Whether the timeline gives each phase a heading and a count of replies, in a round with a
   * single proposer.
   */
  readonly showsPhases: boolean;
  /**
   * Whether the timeline gives each round a title and a result. The latest round also shows its
   * phases.
   */
  readonly showsRounds: boolean;
  readonly showsRequestIds: boolean;
  /** The slots in which the diagrams mark the chosen value. */
  readonly chosenSlots: 'all' | readonly number[];
  /** Whether the votes diagram marks the votes that the latest ballot's promises report. */
  readonly showsReports: boolean;
  /** Whether the log diagram lists the acceptors of each slot, in a run with a reconfiguration. */
  readonly showsAcceptors: boolean;
  /** Whether a badge names the bugs with which the scenario starts. */
  readonly showsBug: boolean;
  readonly showsViolation: boolean;
  /**
   * The optional parts of the log diagram for which space is reserved on every slide.
   * `introducedParts` lists those that are actually drawn by this slide.
   */
  readonly logParts: readonly LogPart[];
  readonly introducedParts: readonly LogPart[];
  readonly outline: RunOutline;
}

export interface SlideStop {
  /** The index of the slide, or -1 before the first slide. */
  readonly slide: number;
  readonly question?: QuizQuestion | null;
  /**
   * Whether a what-if from this slide has reached a violation. The run's bug is then named even if
   * the lesson has not introduced it yet, or the user's fault would seem to break correct Paxos.
   */
  readonly hasWhatIfViolation?: boolean;
}

/**
 * Returns the drawing options for a slide or a question. A question inherits the `point`, `draw`
 * and `hide` lists of the slide before it, except for those that it sets itself.
 * @param outline a summary of the run. The lesson editor passes its own, because the edited run
 *   differs from the script's.
 */
export function resolveSlideOptions(
  scenario: Scenario,
  { slide, question = null, hasWhatIfViolation = false }: SlideStop,
  outline: RunOutline = getRunOutline(scenario),
): SlideOptions {
  const slides = getSlides(scenario);
  const { point, draw = [], hide = [] }: DrawingKeys = { ...slides[slide], ...question };
  const draws = (name: DrawName): boolean => draw.includes(name);
  const hides = (name: HideName): boolean => hide.includes(name);
  const questions = getQuestions(scenario);
  const stops = [...slides, ...questions];
  const lastStep = question?.step ?? slides[slide]?.step ?? -1;
  const stopsSoFar = stops.filter(({ step }) => step <= lastStep);
  const namedParts = getNamedParts(stops);
  const logParts = namedParts.length > 0 ? namedParts : getDefaultParts(scenario, outline);
  const hidesChosen = hides('chosen') || (question !== null && !draws('chosen'));
  const pointedChosen = (question ? question.point : point)?.flatMap((target) =>
    'chosen' in target ? target.chosen : [],
  );
  const isBugIntroduced = stops.some(drawsBug)
    ? stopsSoFar.some(drawsBug)
    : questions.every(({ step }) => step < lastStep);
  return {
    diagrams: getDiagrams(scenario, outline, slides[slide]?.show, namedParts.length > 0),
    machines: slides[slide]?.machines ?? null,
    hasRoomForMachines: slides.some(({ machines }) => machines !== undefined),
    point: point?.length ? point : null,
    showsHeartbeats: draws('heartbeats'),
    timers: hides('timers') ? 'none' : draws('timers') ? 'all' : 'fired',
    showsNotes: !hides('notes'),
    showsDropped: !hides('dropped'),
    showsPast: !hides('past'),
    isGrowing: scenario.playback?.growingTimeline ?? false,
    hasAnswers: scenario.playback?.promisesAsAnswers ?? false,
    hiddenMessages: hide.flatMap((one) => (typeof one === 'string' || 'labels' in one ? [] : one)),
    paleMessages: hide.flatMap((one) =>
      typeof one !== 'string' && 'labels' in one ? one.labels : [],
    ),
    namesSlots: draws('slots'),
    showsPiggyback: draws('piggyback'),
    picture: draws('instances') ? 'instances' : draws('marks') ? 'ballots' : 'messages',
    showsPhases: draws('phases'),
    showsRounds: scenario.playback?.namedRounds ?? false,
    showsRequestIds:
      logParts.includes('duplicates') || stops.some((one) => one.draw?.includes('ids')),
    chosenSlots: hidesChosen ? (pointedChosen ?? []) : 'all',
    showsReports: !hides('reports'),
    showsAcceptors: !hides('acceptors'),
    showsBug: (isBugIntroduced || hasWhatIfViolation) && !hides('bug'),
    showsViolation: !hides('violation'),
    logParts,
    introducedParts: namedParts.length > 0 ? getNamedParts(stopsSoFar) : logParts,
    outline,
  };
}

export const showsChosen = ({ chosenSlots }: SlideOptions, slot: number): boolean =>
  chosenSlots === 'all' || chosenSlots.includes(slot);

/**
 * Whether the slide highlights a part of the log diagram that no other diagram shows, such as the
 * key/value store or the garbage-collection point (Min).
 */
export const pointsAtLogPart = ({ point }: SlideOptions): boolean =>
  point?.some((target) => 'part' in target) ?? false;

/**
 * Whether the slide hides all client requests and replies. Such a slide leaves out its clients too.
 */
export const hidesCalls = ({ hiddenMessages }: SlideOptions): boolean =>
  ['request', 'reply'].every((hidden) =>
    hiddenMessages.some(({ kind, from, to }) => kind === hidden && !from && !to),
  );

const drawsBug = ({ draw }: DrawingKeys): boolean => draw?.includes('bug') ?? false;

export const LOG_PARTS: readonly LogPart[] = [...LOG_PART_NAMES, 'window'];

/**
 * Returns the parts of the log diagram that any of these slides or questions draws or highlights.
 */
export const getNamedParts = (stops: readonly DrawingKeys[]): readonly LogPart[] =>
  LOG_PARTS.filter((part) =>
    stops.some(
      ({ point, draw }) =>
        draw?.includes(part) || point?.some((target) => 'part' in target && target.part === part),
    ),
  );

/**
 * Returns the parts of the log diagram to show if no slide names any. These are the parts that
 * change during the run.
 */
function getDefaultParts({ cluster }: Scenario, outline: RunOutline): readonly LogPart[] {
  const isUsed: Partial<Record<LogPart, boolean>> = {
    done: outline.collectsGarbage,
    min: outline.collectsGarbage,
    applied: outline.collectsGarbage,
    blocking: outline.collectsGarbage,
    store: outline.isOpenEnded
      ? cluster.clerks > 0
      : outline.stores.some(({ database }) => database.length > 0),
    duplicates: outline.hasRetries,
    window: outline.reconfigures,
    waiting: true,
  };
  return LOG_PARTS.filter((part) => isUsed[part]);
}

const DIAGRAMS: readonly SlideDiagram[] = ['cluster', 'timeline', 'log', 'votes'];

/**
 * Returns the diagrams that a slide's `show` list names. The name "key/value" selects the log
 * diagram, which includes the stores.
 */
const getListed = (show: Slide['show']): readonly SlideDiagram[] =>
  DIAGRAMS.filter((diagram) =>
    show?.some((name) => (name === 'key/value' ? 'log' : name) === diagram),
  );

const hasOwnLayout = (listed: readonly SlideDiagram[]): boolean =>
  listed.includes('timeline') ||
  listed.includes('votes') ||
  (listed.length > 0 && !listed.includes('cluster'));

/**
 * Returns the diagrams that a slide shows. If the slide shows the cluster diagram without the
 * timeline or the votes, whether the log appears beside it is decided once for the whole scenario.
 * The servers then do not move between slides.
 */
function getDiagrams(
  scenario: Scenario,
  { slotCount, collectsGarbage }: RunOutline,
  show: Slide['show'],
  namesParts: boolean,
): readonly SlideDiagram[] {
  const listed = getListed(show);
  if (hasOwnLayout(listed)) return listed;
  const { cluster, playback } = scenario;
  const slides = getSlides(scenario);
  const shows = slides.flatMap(({ show }) =>
    show && !hasOwnLayout(getListed(show)) ? [show] : [],
  );
  const needsLog =
    cluster.clerks > 0 ||
    slotCount > 1 ||
    collectsGarbage ||
    namesParts ||
    slides.some(({ point }) => point?.some((target) => 'chosen' in target));
  const listsLog =
    shows.length > 0
      ? shows.some((one) => getListed(one).includes('log'))
      : getProtocol(cluster.protocol).showsLogInLessons;
  return (playback?.log ?? (needsLog || listsLog)) ? ['cluster', 'log'] : ['cluster'];
}
