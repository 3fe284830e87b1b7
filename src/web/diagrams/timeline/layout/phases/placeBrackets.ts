/*
 * Names the phases of a round above the lanes:
 *
 *     Phase 1 prepare    Phase 2 accept     Learn
 *   ┌─────────────────┐┌────────────────┐┌─────────┐
 */

import { max, min } from 'd3-array';
import { type Box, clamp } from '#lib/geometry';
import type { Label, TimelinePhase } from '../../types/marks.ts';
import type { ArrowTimeline } from '../../types/timelineModel.ts';
import { getLabelWidth, type LaneLayout, LINE_HEIGHT } from '../geometry/geometry.ts';
import type { StepScale } from '../labels/labelCandidates.ts';
import type { Extent, PhaseExtent } from './extents.ts';

export interface PlacedBracket extends Extent {
  /** The step at which the bracket's phase begins. */
  readonly firstStep: number;
  readonly name: Label;
  /** The box of the phase's name. The bracket's line runs below it. */
  readonly box: Box;
}

interface Bracket extends Extent {
  readonly firstStep: number;
  /**
   * The phase's name, such as "Phase 1 prepare". Only its first part ("Phase 1") is shown if space
   * is short.
   */
  readonly name: Label;
}

/** The distance from a phase's name down to the tips of its bracket, in em. */
export const BRACKET_HEIGHT = 0.55;
const LANE_DISTANCE = { least: 0.2, most: 1 };
/**
 * The height, in em, left for labels between the phase brackets and the first lane, if that lane is
 * a server's and not a client's.
 */
const LABEL_ROOM = 1.5;
const NAME_GAP = 0.4;

export const getPhaseName = ({ kind }: TimelinePhase): Label => [
  { text: kind === 'prepare' ? 'Phase 1' : 'Phase 2' },
];

/**
 * Returns the "Learn" bracket, which spans the decision messages that the proposer sends after
 * phase 2. Returns an empty list if no such message is drawn.
 */
function findLearning(
  { arrows }: ArrowTimeline,
  last: PhaseExtent | undefined,
  xOf: StepScale,
): readonly Bracket[] {
  if (last?.phase.kind !== 'accept') return [];
  const { steps, majority } = last.phase.tally;
  const chosenAt = steps[majority - 1] ?? Infinity;
  const decisions = arrows.filter(
    ({ category, from, sent }) =>
      category === 'decided' && from === last.sender && sent.step >= chosenAt,
  );
  const firstStep = min(decisions, ({ sent }) => sent.step);
  if (firstStep === undefined) return [];
  const broadcast = decisions.filter(({ sent }) => sent.step === firstStep);
  const x2 = max(broadcast, ({ end }) => xOf(end.step)) as number;
  return [{ firstStep, name: [{ text: 'Learn' }], x1: xOf(firstStep), x2 }];
}

/**
 * Places a named bracket above each phase of a round. Returns no brackets if the diagram is too low
 * for them, or if a phase is too narrow for its name.
 * @param top the y position at which the round's title ends
 */
export function placeBrackets(
  round: ArrowTimeline,
  extents: readonly PhaseExtent[],
  { lanes, xOf, room, top }: { lanes: LaneLayout; xOf: StepScale; room: Extent; top: number },
): readonly PlacedBracket[] {
  const lowest = (lanes.ys[0] ?? 0) - (round.lanes[0]?.isClient ? 0 : LABEL_ROOM);
  const spare = lowest - top - LINE_HEIGHT - BRACKET_HEIGHT;
  if (spare < LANE_DISTANCE.least) return [];
  const y = top + spare - clamp(spare / 2, LANE_DISTANCE.least, LANE_DISTANCE.most);

  const phases = extents.map(({ phase, x1, x2 }): Bracket => {
    const detail = { text: phase.role ?? phase.heading[0]?.text ?? '', tone: 'plain' } as const;
    return { firstStep: phase.firstStep, name: [...getPhaseName(phase), detail], x1, x2 };
  });
  const brackets = [...phases, ...findLearning(round, extents.at(-1), xOf)].map((one, i, all) => ({
    ...one,
    x2: Math.min(room.x2, all[i + 1]?.x1 ?? one.x2),
  }));
  const hasWholeNames = brackets
    .slice(0, phases.length)
    .every(({ name, x1, x2 }) => getLabelWidth(name) + NAME_GAP <= x2 - x1);
  const placed: PlacedBracket[] = [];
  let earliest = room.x1;
  for (const bracket of brackets) {
    const name = hasWholeNames ? bracket.name : bracket.name.slice(0, 1);
    const width = getLabelWidth(name);
    const x = Math.max(earliest, Math.min((bracket.x1 + bracket.x2 - width) / 2, room.x2 - width));
    if (x > bracket.x2 || x > room.x2 - width) break;
    placed.push({ ...bracket, name, box: { x, y, width, height: LINE_HEIGHT } });
    earliest = x + width + NAME_GAP;
  }
  return placed.length >= phases.length ? placed : [];
}

/** Returns the box around a phase's bracket and its name, which no label may cover. */
export function getBracketBox({ x1, x2, box }: PlacedBracket): Box {
  const x = Math.min(x1, box.x);
  const width = Math.max(x2, box.x + box.width) - x;
  return { x, y: box.y, width, height: box.height + BRACKET_HEIGHT };
}

export function moveBracket(placed: PlacedBracket, move: (x: number) => number): PlacedBracket {
  const x1 = move(placed.x1);
  const x2 = move(placed.x2);
  const shift = (x1 + x2 - placed.x1 - placed.x2) / 2;
  return { ...placed, x1, x2, box: { ...placed.box, x: placed.box.x + shift } };
}
