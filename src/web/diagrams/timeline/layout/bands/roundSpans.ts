/*
 * Computes the minimum widths that the rounds on a slide need for their texts. A round with only
 * pale arrows would otherwise be packed too narrowly for those texts.
 */

import { max } from 'd3-array';
import type { TimelineBand } from '../../types/bands.ts';
import { getParts } from '../../types/marks.ts';
import type { ArrowTimeline, MinSpan } from '../../types/timelineModel.ts';
import { getLabelWidth } from '../geometry/geometry.ts';
import { getMoments } from '../geometry/window.ts';

export interface RoundInView {
  readonly band: TimelineBand;
  /**
   * The first step of the round at which something is drawn. `previousStep` is the last such step
   * before the round.
   */
  readonly step: number;
  readonly previousStep: number;
}

/** The least gap between the arrows of two rounds, in em. */
const ROUND_GAP = 1;
const TEXT_PADDING = 1.2;
const PHASE_WIDTH = 6;
const DECISION_WIDTH = 2.4;

export function listRoundsInView(model: ArrowTimeline): readonly RoundInView[] {
  const steps = getMoments(model).map(({ step }) => step);
  return (model.rounds ?? []).flatMap((band) => {
    const start = Math.max(band.firstStep, model.firstStep);
    const isDrawn = model.arrows.some(
      ({ sent }) => sent.step >= start && sent.step <= band.lastStep,
    );
    if (!isDrawn) return [];
    const index = steps.findIndex((step) => step >= start);
    return { band, step: steps[index] as number, previousStep: steps[index - 1] ?? -Infinity };
  });
}

export function getTitleSpans(model: ArrowTimeline): readonly MinSpan[] {
  return listRoundsInView(model).flatMap(({ band, step, previousStep }, i, all) => {
    const gap = { from: previousStep, to: step, width: i > 0 ? ROUND_GAP : ROUND_GAP / 2 };
    const next = all[i + 1];
    if (!next) return gap;
    const name = band.titles[0]?.slice(0, 1) ?? [];
    const width = Math.max(...[name, ...band.result].map(getLabelWidth)) + TEXT_PADDING;
    // A label that reached far into the next band would be read as part of that round.
    const forLabels = model.arrows
      .filter(({ focus, end }) => focus === 'pointed' && end.step >= step && end.step < next.step)
      .map(({ end, lines }) => ({
        from: end.step,
        to: next.step,
        width: getLabelWidth(getParts(lines)),
      }));
    return [gap, { from: step, to: next.step, width }, ...forLabels];
  });
}

/**
 * Returns the minimum widths of the arrows in the Paxos phases on a slide. A request and its reply
 * each get half of the phase's width, so that they stay evenly spaced.
 */
export function getPhaseSpans(model: ArrowTimeline): readonly MinSpan[] {
  const { phases = [], arrows } = model;
  const lastStart = max(phases, ({ firstStep }) => firstStep) ?? Infinity;
  const forArrows = arrows.flatMap(({ id, category, status, sent, end }) => {
    const isInPhase = phases.some(({ messageIds }) => messageIds.includes(id));
    const isDecision = category === 'decided' && sent.step > lastStart;
    if (status === 'dropped' || !(isInPhase || isDecision)) return [];
    return { from: sent.step, to: end.step, width: isInPhase ? PHASE_WIDTH / 2 : DECISION_WIDTH };
  });
  return [...getWaitingSpans(model), ...forArrows];
}

/**
 * Returns the minimum distance between the first client's "waiting" note and the start of Phase 1
 * or 2, whichever comes first. The bracket that names the phase would otherwise cover the note.
 */
function getWaitingSpans({ phases = [], notes, lanes }: ArrowTimeline): readonly MinSpan[] {
  const [first] = phases;
  const note = notes.find(({ lane, span }) => lane === lanes[0]?.id && span?.kind === 'calling');
  if (!first || !note) return [];
  const width = getLabelWidth(note.lines[0] ?? []) + TEXT_PADDING / 2;
  return [{ from: note.at.step, to: first.firstStep, width }];
}
