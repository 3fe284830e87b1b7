/* Every stop of an experiment serves its point, and its conclusion is the last. */

import type { BranchStep } from '../../history/branch';
import { hasBusyClient } from '../../history/visibleChanges';
import type { MilestoneKind, MilestonePart } from './milestoneParts';

const PHASES: readonly MilestoneKind[] = ['prepare', 'accept', 'chosen', 'decided'];
/** The milestones of a client's answer. An experiment omits them, since its last caption gives the answers. */
const ANSWERS: readonly MilestoneKind[] = ['reply', 'answered'];
/** The milestones that say nothing on which value a slot gets: a client's retry, who learns the value, and garbage collection. */
const SIDE_EFFECTS: readonly MilestoneKind[] = ['request', 'decided', 'min'];

/**
 * Removes the milestone parts that are beside an experiment's point. All stay if one is a script's
 * caption, which needs them as its evidence.
 */
export function selectPartsOnTopic(parts: readonly MilestonePart[]): readonly MilestonePart[] {
  const hasCaption = parts.some(({ kind }) => kind === 'caption');
  return hasCaption ? parts : parts.filter((part) => !isOffTopic(part));
}

function isOffTopic({ kind, slot, step }: MilestonePart): boolean {
  const { experiment, before } = step;
  if (!experiment) return false;
  if (ANSWERS.includes(kind)) return true;
  if (experiment.slot === undefined) return false;
  if (PHASES.includes(kind) && slot !== undefined && slot !== experiment.slot) return true;
  // Where a script delivers each message itself, whatever arrives is part of what it shows.
  const isStaged = before.world.delivery === 'manual';
  const hasConcluded = before.cue.saying === experiment.conclusion;
  return SIDE_EFFECTS.includes(kind) && !isStaged && !hasConcluded;
}

/** Whether an experiment has shown its last caption, and neither a client nor a bug has anything to add. */
export function isExperimentOver({ experiment, after: { cue, world } }: BranchStep): boolean {
  const hasConcluded = experiment !== null && cue.saying === experiment.conclusion;
  return hasConcluded && !hasBusyClient(world) && (world.broken ?? []).length === 0;
}
