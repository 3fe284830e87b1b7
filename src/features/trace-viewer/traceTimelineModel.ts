import type { MessageCategory } from '../../paxos/viewModels';
import { getProtocolLabels } from '../../session/selectors/protocolLabels';
import {
  ANONYMOUS_PROPOSER,
  formatImportedBallot,
  formatLineReference,
  getPeerName,
  type ImportedStep,
  type ImportedTrace,
} from '../../trace-import/trace';
import type {
  Label,
  Moment,
  TimelineArrow,
  TimelineLane,
  TimelineMarker,
  TimelineModel,
  TimelineNote,
} from '../../ui/diagrams/timeline/model';
import { createLabel, getSlotPart, truncate } from '../timeline/labelParts';
import type { CheckedRun } from './traceState';
import { describeTraceStep, type TraceArrow } from './traceViewModel';

/** How many lines after the selected one are shown. */
const LOOKAHEAD = 3;

/** Steps without a named peer get an extra lane at the end. */
export function getTraceLanes(trace: ImportedTrace): TimelineLane[] {
  const ids = trace.names.map((_, i) => i + 1);
  if (trace.steps.some(({ peer }) => peer === ANONYMOUS_PROPOSER)) ids.push(ANONYMOUS_PROPOSER);
  return ids.map((id) => ({ id, name: getPeerName(trace, id) }));
}

/** An arrow's id is the index of its last logged step. */
export const getTraceArrowId = ({ sent, received }: TraceArrow): number => received ?? sent ?? 0;

/** The `lineCount` lines up to the selected one, and a few after it. */
export function buildTraceTimeline(
  { trace, checkResult }: CheckedRun,
  lanes: readonly TimelineLane[],
  allArrows: readonly TraceArrow[],
  selectedStep: number,
  lineCount: number,
): TimelineModel {
  const first = Math.max(0, selectedStep - lineCount);
  const last = Math.min(trace.steps.length - 1, selectedStep + LOOKAHEAD);
  const isInView = (step: number | null) => step !== null && step >= first && step <= last;
  const nameLine = (step: number) => formatLineReference(trace, trace.steps[step]?.line ?? 0);
  const getMoment = (step: number): Moment => ({
    step,
    time: step,
    label: Number.isInteger(step) && step <= last ? nameLine(step) : '',
  });
  const inView = allArrows.filter(({ sent, received }) => isInView(sent) || isInView(received));
  const arrows = inView.map((arrow): TimelineArrow => {
    const { sent, received, step } = arrow;
    const id = getTraceArrowId(arrow);
    return {
      id,
      from: step.from ?? ANONYMOUS_PROPOSER,
      to: step.to ?? ANONYMOUS_PROPOSER,
      sent: getMoment(sent ?? id - 0.25),
      end: getMoment(received ?? id + 0.25),
      status: sent === null || received === null ? 'pending' : 'delivered',
      category: step.act as MessageCategory,
      label: getStepLabel(trace, step),
      name: `${nameLine(id)}: ${describeTraceStep(trace, id)}`,
    };
  });
  const arrowEnds = new Set(inView.flatMap(({ sent, received }) => [sent, received]));
  const notes = trace.steps.slice(first, last + 1).map(
    (step, i): TimelineNote => ({
      lane: step.peer,
      at: getMoment(first + i),
      lines: arrowEnds.has(first + i) ? [] : [getStepLabel(trace, step)],
      isCrash: step.act === 'crash',
    }),
  );
  const markers = new Map<number, TimelineMarker>();
  markers.set(selectedStep, {
    kind: 'cursor',
    at: getMoment(selectedStep),
    label: nameLine(selectedStep),
  });
  for (const [found, verb] of [
    [checkResult.possibleViolations, 'may break'],
    [checkResult.violations, 'breaks'],
  ] as const)
    for (const { step, property } of found.filter((one) => isInView(one.step)))
      markers.set(step, {
        kind: 'violation',
        at: getMoment(step),
        label: `⚠ ${nameLine(step)} ${verb} ${property}`,
      });
  return {
    lanes,
    arrows,
    notes,
    spans: [],
    markers: [...markers.values()],
    firstStep: first - 0.25,
    currentStep: selectedStep,
    footnote: arrows.some(({ status }) => status === 'pending') ? 'dashed: one end not logged' : '',
  };
}

function getStepLabel({ protocol }: ImportedTrace, step: ImportedStep): Label {
  const { kind, act, ballot, value, position, promised, votes } = step;
  const context = { terms: getProtocolLabels(protocol), namesSlots: true };
  const badge = (text: string | null) =>
    text === null ? '' : { text: truncate(text), look: 'none' as const };
  const vote = votes?.at(-1);
  return createLabel([
    act === 'reject' && kind !== 'reject' ? `${kind} (no)` : kind,
    ballot ? formatImportedBallot(ballot) : '',
    act === 'reject' && promised ? `(promised ${formatImportedBallot(promised)})` : '',
    ...(vote
      ? [`reports ${formatImportedBallot(vote.ballot)}`, badge(vote.value)]
      : [badge(value)]),
    position === null ? '' : getSlotPart(position, position, context),
  ]);
}
