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

/** A field or note of the log. */
export type LogPart = LogPartName | 'window';

/** What a slide draws. It follows from the author's keys and from the run, never from any text. */
export interface SlideOptions {
  /** In reading order. */
  readonly diagrams: readonly SlideDiagram[];
  /** The server whose state machines are drawn, and whether any slide of the run names one. */
  readonly machines: PeerName | null;
  readonly hasRoomForMachines: boolean;
  readonly point: readonly ScriptHighlightTarget[] | null;
  /** Heartbeats, acknowledgements and resends are drawn even if they change nothing. */
  readonly showsHeartbeats: boolean;
  /** Only those that fired in the slide's step, also earlier and running ones, or none. */
  readonly timers: 'fired' | 'all' | 'none';
  /** The timeline notes more on its lanes than a change of status or a chosen value. */
  readonly showsNotes: boolean;
  readonly showsDropped: boolean;
  /** The timeline has earlier steps behind the slide's own. */
  readonly showsPast: boolean;
  /** The timeline keeps the whole run in view and labelled, and is laid out from the last slide. */
  readonly isGrowing: boolean;
  /** A promise is called an answer. */
  readonly hasAnswers: boolean;
  readonly hiddenMessages: readonly MessagePattern[];
  /** The timeline draws these like past messages. */
  readonly paleMessages: readonly MessagePattern[];
  /** A message's label names its slot. */
  readonly namesSlots: boolean;
  /** A message's label has what rides along on it: Done, or how far the log is decided or applied. */
  readonly showsPiggyback: boolean;
  /** How the timeline draws the run. *Ballots* is about the slot that the slide points at. */
  readonly picture: TimelinePicture;
  /** The arrows of a round with one proposer get a heading and a tally for each phase. */
  readonly showsPhases: boolean;
  /** Each round has a title and a result, and the latest also its phases. */
  readonly showsRounds: boolean;
  readonly showsRequestIds: boolean;
  /** The slots whose chosen value is marked. */
  readonly chosenSlots: 'all' | readonly number[];
  /** The votes diagram marks the votes that the latest ballot's promises report. */
  readonly showsReports: boolean;
  /** The log of a run with a reconfiguration says who the acceptors of each slot are. */
  readonly showsAcceptors: boolean;
  /** The badge names the bugs with which the scenario starts. */
  readonly showsBug: boolean;
  readonly showsViolation: boolean;
  /** The parts that the log has room for throughout the run, and those of them that it draws by now. */
  readonly logParts: readonly LogPart[];
  readonly introducedParts: readonly LogPart[];
  readonly outline: RunOutline;
}

export interface SlideStop {
  /** -1 before the first slide. */
  readonly slide: number;
  readonly question?: QuizQuestion | null;
}

/**
 * A question has the keys of the slide before it, except for those that it sets itself.
 * @param outline of another run than the script's, while a lesson is being edited
 */
export function resolveSlideOptions(
  scenario: Scenario,
  { slide, question = null }: SlideStop,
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
    showsBug: isBugIntroduced && !hides('bug'),
    showsViolation: !hides('violation'),
    logParts,
    introducedParts: namedParts.length > 0 ? getNamedParts(stopsSoFar) : logParts,
    outline,
  };
}

export const showsChosen = ({ chosenSlots }: SlideOptions, slot: number): boolean =>
  chosenSlots === 'all' || chosenSlots.includes(slot);

/** Such as the store or Min, which no other diagram shows. */
export const pointsAtLogPart = ({ point }: SlideOptions): boolean =>
  point?.some((target) => 'part' in target) ?? false;

/** A slide that hides all requests and replies leaves its clients out. */
export const hidesCalls = ({ hiddenMessages }: SlideOptions): boolean =>
  ['request', 'reply'].every((hidden) =>
    hiddenMessages.some(({ kind, from, to }) => kind === hidden && !from && !to),
  );

const drawsBug = ({ draw }: DrawingKeys): boolean => draw?.includes('bug') ?? false;

export const LOG_PARTS: readonly LogPart[] = [...LOG_PART_NAMES, 'window'];

/** The parts of the log that any of the stops draws or points at. */
export const getNamedParts = (stops: readonly DrawingKeys[]): readonly LogPart[] =>
  LOG_PARTS.filter((part) =>
    stops.some(
      ({ point, draw }) =>
        draw?.includes(part) || point?.some((target) => 'part' in target && target.part === part),
    ),
  );

/** For a run whose slides name no part: those that something in the run changes. */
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

/** The key/value stores are part of the log grid. */
const getListed = (show: Slide['show']): readonly SlideDiagram[] =>
  DIAGRAMS.filter((diagram) =>
    show?.some((name) => (name === 'key/value' ? 'log' : name) === diagram),
  );

const hasOwnLayout = (listed: readonly SlideDiagram[]): boolean =>
  listed.includes('timeline') ||
  listed.includes('votes') ||
  (listed.length > 0 && !listed.includes('cluster'));

/**
 * All slides of a run that show the cluster without timeline or votes agree on whether the log is beside
 * it, so that the servers do not move.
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
