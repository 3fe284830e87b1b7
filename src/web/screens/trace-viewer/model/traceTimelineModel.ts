import {
  ANONYMOUS_PROPOSER,
  formatLineReference,
  type ImportedStep,
  type ImportedTrace,
} from '#coursework/lab-checker/trace';
import type { CheckedRun } from '#coursework/lab-checker/verdict/verdictText';
import { describeOffence, getViolationKind } from '#coursework/lab-checker/verdict/violationKinds';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { renderPhrase } from '#protocols/shared/phrase';
import type { MessageCategory } from '#protocols/shared/viewModels';
import { createLabel, getSlotPart } from '../../../diagrams/timeline/model/arrows/labelParts.ts';
import type {
  Label,
  Moment,
  TimelineArrow,
  TimelineLane,
  TimelineMarker,
  TimelineNote,
} from '../../../diagrams/timeline/types/marks.ts';
import type { ArrowTimeline } from '../../../diagrams/timeline/types/timelineModel.ts';
import type { ShortNames } from './shortNames.ts';
import { sliceAround } from './stepFilters.ts';
import { describeTraceStep, getTraceArrows, type TraceArrow } from './traceViewModel.ts';

/**
 * How far to search for the matching send or receipt of a message, in steps that pass the current
 * filter.
 */
const PAIRING_RADIUS = 150;

/**
 * Returns the timeline's rows, one for each peer in the log. If some steps have no named peer, an
 * extra row is added for them at the end.
 */
export function getTraceLanes(trace: ImportedTrace, names: ShortNames): TimelineLane[] {
  const ids = trace.names.map((_, i) => i + 1);
  if (trace.steps.some(({ peer }) => peer === ANONYMOUS_PROPOSER)) ids.push(ANONYMOUS_PROPOSER);
  return ids.map((id) => ({ id, name: names.peer(id) }));
}

export interface TimelineExcerpt {
  /** The indexes of the steps that pass the current filter. `drawn` is the subset to draw. */
  readonly visible: readonly number[];
  readonly drawn: readonly number[];
  readonly selectedStep: number;
  /**
   * The steps that a violation cites: the offending step and those that it conflicts with. They
   * must all stay in view.
   */
  readonly cited: readonly number[];
  readonly emphasized: readonly number[];
}

/**
 * Builds the timeline model for part of an imported log. Each arrow's id is the index of the step
 * that is selected when the arrow is clicked.
 */
export function buildTraceTimeline(
  { trace, checkResult }: CheckedRun,
  names: ShortNames,
  lanes: readonly TimelineLane[],
  { visible, drawn, selectedStep, cited, emphasized }: TimelineExcerpt,
): { model: ArrowTimeline; emphasizedArrows: ReadonlySet<number> } {
  const stepAt = (index: number) => trace.steps[index] as ImportedStep;
  const nameLine = (index: number) => formatLineReference(trace, stepAt(index).line);
  const getMoment = (step: number): Moment => ({
    step,
    time: step,
    label: Number.isInteger(step) ? nameLine(step) : '',
  });
  const nearby = new Set(
    drawn.flatMap((step) => sliceAround(visible, step, PAIRING_RADIUS, PAIRING_RADIUS)),
  );
  const nearbyArrows = getTraceArrows(
    trace,
    [...nearby].sort((a, b) => a - b),
  );
  const touches = (steps: readonly number[]) => (arrow: TraceArrow) =>
    steps.some((step) => step === arrow.sent || step === arrow.received);
  const inView = nearbyArrows.filter(touches(drawn));
  // A missing receipt suggests a loss only if such receipts are logged at all.
  const loggedReceipts = new Set(
    nearbyArrows.flatMap(({ received, step }) => (received === null ? [] : step.kind)),
  );
  const getId = ({ sent, received }: TraceArrow) =>
    sent !== null && cited.includes(sent) ? sent : ((received ?? sent) as number);
  const arrows = inView.map((arrow): TimelineArrow => {
    const { sent, received, step } = arrow;
    const id = getId(arrow);
    return {
      id,
      from: step.from ?? ANONYMOUS_PROPOSER,
      to: step.to ?? ANONYMOUS_PROPOSER,
      sent: getMoment(sent ?? id - 0.25),
      end: getMoment(received ?? id + 0.25),
      status: received === null && loggedReceipts.has(step.kind) ? 'pending' : 'delivered',
      category: step.act as MessageCategory,
      lines: [getStepLabel(trace, names, step)],
      name: `${nameLine(id)}: ${renderPhrase(describeTraceStep(trace, id))}`,
    };
  });
  const arrowEnds = new Set(inView.flatMap(({ sent, received }) => [sent, received]));
  const notes = drawn.map(
    (index): TimelineNote => ({
      lane: stepAt(index).peer,
      at: getMoment(index),
      lines: arrowEnds.has(index) ? [] : [getStepLabel(trace, names, stepAt(index))],
      kinds: [stepAt(index).act === 'crash' ? 'crash' : 'slot'],
    }),
  );

  const markers = new Map<number, TimelineMarker>();
  const mark = (kind: TimelineMarker['kind'], step: number, text: string) =>
    markers.set(step, { kind, at: getMoment(step), label: `${nameLine(step)}${text}` });
  const explained = checkResult.violations.filter(({ step }) => step === cited[0]);
  const conflictKind = getViolationKind(...explained) === 'outcome' ? 'bug' : 'rule';
  for (const step of cited.slice(1)) mark(conflictKind, step, ' conflicts');
  for (const [found, isCertain] of [
    [checkResult.possibleViolations, false],
    [checkResult.violations.toReversed(), true],
  ] as const)
    for (const { step, property, line } of found)
      if (
        stepAt(step).line === line &&
        (cited.length > 0 ? step === cited[0] : drawn.includes(step))
      )
        mark(
          getViolationKind({ property }) === 'outcome' ? 'violation' : 'rule',
          step,
          `: ${describeOffence({ property }, isCertain).toLowerCase()}`,
        );
  if (!markers.has(selectedStep)) mark('cursor', selectedStep, '');

  const hasUnloggedReceipts = inView.some(
    ({ received, step }) => received === null && !loggedReceipts.has(step.kind),
  );
  const [first = 0, last = 0] = [drawn[0], drawn.at(-1)];
  const shown = new Set([...drawn, ...arrowEnds]);
  const isOmitted = (step: number) => step >= first && step <= last && !shown.has(step);
  const footnotes = [
    cited.length > 0 && visible.some(isOmitted) && `some ${trace.unit}s are left out`,
    arrows.some(({ status }) => status === 'pending') && 'dashed: no receipt logged',
    hasUnloggedReceipts && 'receipts are not logged',
  ];
  return {
    model: {
      view: 'arrows',
      lanes,
      arrows,
      notes,
      spans: [],
      markers: [...markers.values()],
      firstStep: first - 0.25,
      labelsSteps: true,
      currentStep: Math.min(selectedStep, ...cited),
      footnote: footnotes.filter(Boolean).join(' · '),
    },
    emphasizedArrows: new Set(inView.filter(touches(emphasized)).map(getId)),
  };
}

function getStepLabel({ protocol }: ImportedTrace, names: ShortNames, step: ImportedStep): Label {
  const { kind, act, ballot, value, position, promised, votes } = step;
  const context = { terms: getProtocolLabels(protocol), namesSlots: true };
  const badge = (text: string | null) =>
    text === null ? '' : { ...names.value(text), kind: 'value' as const };
  const vote = votes?.at(-1);
  return createLabel([
    act === 'reject' && kind !== 'reject' ? `${kind} (no)` : kind,
    ballot ? names.ballot(ballot) : '',
    act === 'reject' && promised ? `(promised ${names.ballot(promised)})` : '',
    ...(vote ? [`reports ${names.ballot(vote.ballot)}`, badge(vote.value)] : [badge(value)]),
    position === null ? '' : getSlotPart(position, position, context),
  ]);
}
