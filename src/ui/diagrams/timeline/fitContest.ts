import { binarySearchFirst } from '../../../lib/binarySearch';
import { getTextWidth } from '../textWidth';
import {
  type ContestDetail,
  getContestRequests,
  getMarkRequests,
  MIN_GAP_FOR_ROWS,
} from './contestLabels';
import { foldBallots, foldPromises } from './foldContest';
import type { LaneLayout } from './geometry';
import { LINE_HEIGHT } from './geometry';
import type { StepScale } from './labelCandidates';
import type { LabelRequest } from './labelRequests';
import type { TimelineLayout } from './layout';
import type { TimelineContest, TimelineModel } from './model';
import { getText } from './model';
import { type ContestPacking, createContestPacker, placeContestArrow } from './packContest';
import { findPosition, type Obstacles, type PlacedLabel } from './placement';
import { cutBefore, getMoments } from './window';

/** What is left out of a contest that does not fit. */
interface Folding {
  /** How many ballots are folded away. */
  readonly folded: number;
  /** Whether a promise is left out if its acceptor went on to vote in that ballot. */
  readonly foldsPromises: boolean;
  readonly firstStep: number;
}

/** One way to draw a contest. */
interface Form extends Folding {
  readonly detail: ContestDetail;
  /** In em. The form is used only if its messages can be this wide. */
  readonly minHop: number;
  /** The form is used only if none of its notes lies on an arrow. */
  readonly isClear?: boolean;
}

interface ContestFit extends Pick<TimelineLayout, 'model' | 'arrows' | 'labels' | 'xOf'> {
  readonly xs: ContestPacking['xs'];
  readonly form: Form;
  readonly hop: number;
}

/** What is drawn of a contest, before any label is placed. */
interface Content {
  readonly model: TimelineModel;
  readonly marks: readonly LabelRequest[];
  readonly packMarks: ReturnType<typeof createContestPacker>;
}

const WORDS: ContestDetail = {
  marks: 'words',
  notes: 'full',
  actions: 'full',
  requires: ['evidence', 'essential'],
};
const LETTERS: ContestDetail = { ...WORDS, marks: 'letters' };
const BRIEF: ContestDetail = { ...LETTERS, notes: 'brief', actions: 'brief' };

/** From the widest to the narrowest. Ballots are folded only if none of these fits. */
const DETAILS: readonly Pick<Form, 'detail' | 'minHop'>[] = [
  { detail: WORDS, minHop: 4.2 },
  { detail: LETTERS, minHop: 1.3 },
  { detail: { ...BRIEF, actions: 'full' }, minHop: 0.7 },
  { detail: BRIEF, minHop: 0.4 },
  { detail: { ...BRIEF, requires: ['evidence'] }, minHop: 0.2 },
  { detail: { ...BRIEF, marks: 'stacked', requires: ['evidence'] }, minHop: 0.2 },
];

/** Where the lanes are far apart, as on a slide, fewer words are better than words on an arrow. */
const CLEAR_DETAILS: readonly Pick<Form, 'detail' | 'minHop' | 'isClear'>[] = [
  { detail: { ...WORDS, actions: 'brief' }, minHop: 3.5, isClear: true },
  { detail: { ...BRIEF, marks: 'words' }, minHop: 3.5, isClear: true },
  { detail: BRIEF, minHop: 1, isClear: true },
];

const HOPS = [7, 6, 5, 4.2, 3.5, 3, 2.5, 2, 1.6, 1.3, 1, 0.7, 0.4, 0.2];
/** Marks in two rows need lanes that are this far apart. */
const MIN_GAP_FOR_STACKING = 2 * LINE_HEIGHT + 0.5;
/** A label without room of its own may lie on this many arrows. */
const MAX_COVERED_ARROWS = 2;
/** A bare "dropped" says little, so naming its message is worth more than other wordings. */
const MAX_COST_OF_NAMING = 4;

const PLAN_FITS = new WeakMap<
  TimelineModel,
  { readonly size: string; readonly fit: ContestFit | null }
>();

/** Lays out a timeline with marks. Null if the diagram is too small for even one of them. */
export function fitContest(
  whole: TimelineModel,
  lanes: LaneLayout,
  width: number,
): Pick<TimelineLayout, 'model' | 'arrows' | 'labels' | 'xOf'> | null {
  const fit = followPlan(whole, lanes, width) ?? findFit(whole, lanes, width);
  if (!fit) return null;
  return { ...fit, model: { ...fit.model, footnote: writeKey(whole, fit.form, width) } };
}

/** Keeps each step where it will be when the run rests, so that nothing has to move. */
function followPlan(whole: TimelineModel, lanes: LaneLayout, width: number): ContestFit | null {
  const { plan } = whole;
  if (!plan?.contest) return null;
  const size = `${width} ${lanes.ys}`;
  if (PLAN_FITS.get(plan)?.size !== size)
    PLAN_FITS.set(plan, { size, fit: findFit(plan, lanes, width) });
  const fit = PLAN_FITS.get(plan)?.fit;
  const showsAll =
    fit?.form.folded === 0 && !fit.form.foldsPromises && fit.form.firstStep === whole.firstStep;
  if (!fit || !showsAll) return null;
  return tryForm(getContent(whole, lanes, fit.form), lanes, width, fit.form, fit);
}

function findFit(whole: TimelineModel, lanes: LaneLayout, width: number): ContestFit | null {
  const details = DETAILS.filter(
    ({ detail }) => detail.marks !== 'stacked' || lanes.gap >= MIN_GAP_FOR_STACKING,
  );
  // Most forms fail because of their marks alone, and several forms have the same marks.
  const contents = new Map<string, Content>();
  function findDetail(folding: Folding, candidates = details): ContestFit | null {
    for (const candidate of candidates) {
      const form = { ...candidate, ...folding };
      const key = [form.folded, form.foldsPromises, form.firstStep, form.detail.marks].join();
      const content = contents.get(key) ?? getContent(whole, lanes, form);
      contents.set(key, content);
      const fit = tryForm(content, lanes, width, form);
      if (fit) return fit;
    }
    return null;
  }
  const fits = (folding: Folding): boolean =>
    findDetail(folding, details.slice(-2).reverse()) !== null;
  const foldableCount = whole.contest?.foldable.length ?? 0;
  function foldFewest(folding: Folding): ContestFit | null {
    if (!fits({ ...folding, folded: foldableCount })) return null;
    const folded = binarySearchFirst(foldableCount, (count) => fits({ ...folding, folded: count }));
    return findDetail({ ...folding, folded });
  }
  /** The ballots that must stay may still be too wide. The user then pans to the oldest marks. */
  function beginLater(): ContestFit | null {
    const folding = { folded: foldableCount, foldsPromises: true };
    const starts = getMoments(whole).map(({ step }) => ({ ...folding, firstStep: step }));
    const start = starts[binarySearchFirst(starts.length, (i) => fits(starts[i] as Folding))];
    return start ? findDetail(start) : null;
  }

  const unfolded = { folded: 0, foldsPromises: false, firstStep: whole.firstStep };
  const clear = lanes.gap >= MIN_GAP_FOR_ROWS ? CLEAR_DETAILS : [];
  return (
    findDetail(unfolded, [...clear, ...details]) ??
    foldFewest(unfolded) ??
    foldFewest({ ...unfolded, foldsPromises: true }) ??
    beginLater()
  );
}

function getContent(whole: TimelineModel, lanes: LaneLayout, form: Form): Content {
  const shown = foldBallots(cutBefore(whole, form.firstStep), form.folded);
  const model = form.foldsPromises ? foldPromises(shown) : shown;
  const marks = getMarkRequests(model, lanes, form.detail.marks);
  return { model, marks, packMarks: createContestPacker(model, marks, lanes) };
}

/**
 * Draws the form with the widest messages that fit, or with those of the plan. Room for a label
 * stretches the arrows around it, so a label gets room only if it has found no place without.
 */
function tryForm(
  { model, marks, packMarks }: Content,
  lanes: LaneLayout,
  width: number,
  form: Form,
  plan?: ContestFit,
): ContestFit | null {
  const planned = plan && getPlannedXs(model, plan);
  const hops = plan ? [plan.hop] : HOPS.filter((hop) => hop >= form.minHop);
  function packWidest(pack: Content['packMarks']): ContestPacking | null {
    const packWith = (index: number): ContestPacking | null =>
      pack({ width, hop: hops[index] as number, planned });
    if (!packWith(hops.length - 1)) return null;
    return packWith(binarySearchFirst(hops.length - 1, (index) => packWith(index) !== null));
  }

  let packing = packWidest(packMarks);
  if (!packing) return null;
  const requests = getContestRequests(model, lanes, form.detail, marks);
  const reserved = new Set<LabelRequest>();
  while (packing) {
    const { xs, hop, crosses, labels: packed } = packing;
    const xOf: StepScale = (step) => xs.get(step) ?? 0;
    const placedMarks = packed.filter(({ request }) => request.kind === 'mark');
    const arrows = model.arrows.map((arrow) => placeContestArrow(arrow, xOf, lanes, placedMarks));
    const area = { arrows, crosses, width, height: lanes.bottom + 0.01 };
    const brief = placeOtherLabels(requests, xOf, { ...area, labels: packed });
    const placed = brief.filter(({ cost }) => cost < 1 || !form.isClear || plan !== undefined);
    const missing = requests.filter(
      (request) => !request.isOptional && !placed.some((label) => label.request === request),
    );
    if (missing.length === 0) {
      const fullDetail: ContestDetail = { ...form.detail, notes: 'full', actions: 'full' };
      const fullRequests = getContestRequests(model, lanes, fullDetail, marks);
      const labels = lengthenLabels(fullRequests, xOf, { ...area, labels: brief });
      return { form, hop, model, arrows, labels, xs, xOf };
    }
    if (missing.every((request) => reserved.has(request))) return null;
    for (const request of missing) reserved.add(request);
    const due = [...marks, ...requests.filter((request) => reserved.has(request))];
    packing = packWidest(createContestPacker(model, due, lanes));
  }
  return null;
}

/** The plan's positions, and for each message in flight the place where it will end. */
function getPlannedXs({ arrows }: TimelineModel, plan: ContestFit): ReadonlyMap<number, number> {
  const xs = new Map(plan.xs);
  for (const { id, end, status } of arrows) {
    const planned = status === 'pending' && plan.model.arrows.find((arrow) => arrow.id === id);
    if (planned) xs.set(end.step, plan.xOf(planned.end.step));
  }
  return xs;
}

/** Each label in turn takes the free place where it covers the fewest arrows. */
function placeOtherLabels(
  requests: readonly LabelRequest[],
  xOf: StepScale,
  obstacles: Obstacles,
): readonly PlacedLabel[] {
  let { labels } = obstacles;
  for (const request of requests) {
    const others = labels.filter((label) => label.request !== request);
    const limit = request.isOptional ? MAX_COVERED_ARROWS + 1 : Infinity;
    const position = findPosition(request, xOf, { ...obstacles, labels: others }, limit);
    if (position) labels = [...others, position];
  }
  return labels;
}

/** Gives each label its full wording if that finds a place without hiding much more. */
function lengthenLabels(
  fullRequests: readonly LabelRequest[],
  xOf: StepScale,
  obstacles: Obstacles,
): readonly PlacedLabel[] {
  let { labels } = obstacles;
  for (const [index, { request, cost }] of obstacles.labels.entries()) {
    const full = fullRequests.find(({ key }) => key === request.key);
    if (!full || getText(full.rows) === getText(request.rows)) continue;
    const others = { ...obstacles, labels: labels.toSpliced(index, 1) };
    // A note's brief wording is clear enough, so its full one may cover no strong arrow.
    const limit = request.arrow ? cost + MAX_COST_OF_NAMING : 1;
    const position = findPosition(full, xOf, others, limit);
    if (position) labels = labels.with(index, position);
  }
  return labels;
}

/** As much of the key as fits in one line. */
function writeKey({ contest, firstStep }: TimelineModel, form: Form, width: number): string {
  const { slotName, key } = contest as TimelineContest;
  const hint = form.firstStep > firstStep ? '← more' : '';
  const letters = form.detail.marks === 'words' ? '' : key.letters;
  const implication = form.foldsPromises ? 'A implies P' : '';
  // Without room for both, the letters need their key more than the slot needs its name.
  const hasRoomForSlot =
    getTextWidth([hint, slotName, letters, implication].filter(Boolean).join(' · ')) <= width;
  const parts = [hint, hasRoomForSlot ? slotName : '', letters, implication, ...key.symbols].filter(
    Boolean,
  );
  while (parts.length > 1 && getTextWidth(parts.join(' · ')) > width) parts.pop();
  return parts.join(' · ');
}
