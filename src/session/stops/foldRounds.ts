/*
 * Some stretches of a run have many milestones and one point: a round that is not what its experiment
 * is about, and a server's catching up on many slots. Each is folded into one milestone at its start.
 */

import { range } from 'd3-array';
import { getFirstRetainedSlot, isDecidedIn } from '../../cluster/serverQueries';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { getServerState } from '../../protocol-api/world';
import { getProtocol } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { type Micros, msToMicros } from '../../sim/time';
import { MAX_SHORT_CATCH_UP } from '../facts/recovery';
import type { BranchStep } from '../history/branch';
import { getNotableKind } from '../history/visibleChanges';
import { getHighestSlot } from '../snapshot/logCells';
import type { MilestoneKind, MilestonePart } from './milestoneParts';

type Parts = readonly MilestonePart[];

const PHASES: readonly MilestoneKind[] = ['prepare', 'accept', 'chosen', 'decided'];
/** An experiment's last caption tells what its clients got. */
const ANSWERS: readonly MilestoneKind[] = ['reply', 'answered'];

/** Must be given the parts of each group of steps, in order. Returns those that are worth a stop. */
export function createRoutineRoundFolder(): (parts: Parts) => Parts {
  const announced = new Set<number>();

  function isRoutinePhase({ kind, slot, step }: MilestonePart): boolean {
    const topic = step.experiment?.slot;
    return topic !== undefined && slot !== undefined && slot !== topic && PHASES.includes(kind);
  }

  return (parts) => {
    const routine = parts.filter(isRoutinePhase);
    const isSideEffect = ({ kind, step }: MilestonePart): boolean =>
      step.experiment !== null &&
      (ANSWERS.includes(kind) || (kind === 'min' && routine.length > 0));
    const hasCaption = parts.some(({ kind }) => kind === 'caption');
    const kept = hasCaption
      ? parts
      : parts.filter((part) => !routine.includes(part) && !isSideEffect(part));
    const opening = routine.find(({ sent, slot = 0 }) => sent && !announced.has(slot));
    for (const { slot = 0 } of routine) announced.add(slot);
    return opening && kept.length === 0 ? [{ ...opening, fold: { kind: 'round' } }] : kept;
  };
}

interface CatchUp {
  readonly server: Address;
  readonly firstEvent: number;
  missing: readonly number[];
  /** When the server last learned one of the slots. */
  advancedAt: Micros;
}

interface FoldedCatchUp {
  readonly parts: Parts;
  /** Its retries are not futile, however many they are. */
  readonly isCatchingUp: boolean;
}

/** A catch-up that stalls for longer is over, so that it cannot hide what happens afterwards. */
const MAX_STALL = msToMicros(1000);
/** Bounds what one press of Next phase has to simulate. A longer catch-up gets another stop. */
const MAX_CATCH_UP_EVENTS = 6000;
const INTERRUPTIONS: readonly MilestoneKind[] = ['action', 'violation', 'caption'];

/** Must be given each group of steps with its parts, in order. */
export function createCatchUpFolder(): (
  group: readonly BranchStep[],
  parts: Parts,
) => FoldedCatchUp {
  let current: CatchUp | null = null;
  /** A scan that begins in the middle of a catch-up must not take that for its start. */
  let hasSeenStart = false;

  function advance(catchUp: CatchUp, group: readonly BranchStep[]): void {
    const { after } = group.at(-1) as BranchStep;
    const { server, missing } = catchUp;
    if (!group.some((step) => hasDecided(step, server))) return;
    catchUp.missing = missing.filter((slot) => isMissing(after, server, slot));
    if (catchUp.missing.length < missing.length) catchUp.advancedAt = after.world.now;
  }

  return (group, parts) => {
    const first = group[0] as BranchStep;
    const isInterrupted = parts.some(({ kind }) => INTERRUPTIONS.includes(kind));
    hasSeenStart ||= isInterrupted || first.eventIndex === 1;
    if (isInterrupted || (current && isOver(current, first))) current = null;
    if (isInterrupted) return { parts, isCatchingUp: false };
    if (current) {
      advance(current, group);
      return { parts: [], isCatchingUp: true };
    }

    for (const part of parts.filter(mayBeginCatchUp)) {
      const server = part.step.outcome.node as Address;
      const missing = listMissingSlots(first.before, server);
      if (missing.length <= MAX_SHORT_CATCH_UP) continue;
      current = { server, missing, firstEvent: first.eventIndex, advancedAt: first.event.at };
      const fold = { kind: 'catchUp', count: missing.length } as const;
      const opening: Parts = hasSeenStart ? [{ ...part, kind: 'catchUp', fold }] : [];
      advance(current, group);
      return { parts: opening, isCatchingUp: true };
    }
    return { parts, isCatchingUp: false };
  };
}

function isOver({ missing, advancedAt, firstEvent }: CatchUp, step: BranchStep): boolean {
  const hasStalled = step.event.at - advancedAt > MAX_STALL;
  return missing.length === 0 || hasStalled || step.eventIndex - firstEvent > MAX_CATCH_UP_EVENTS;
}

/** A server learns a slot that it has missed or, without a leader, proposes in one to find out. */
function mayBeginCatchUp({ kind, slot, step }: MilestonePart): boolean {
  if (kind === 'catchUp') return true;
  if (kind !== 'prepare' || slot === undefined) return false;
  return !getProtocol(step.before.protocol).hasLeader && isKnown(step.before, slot);
}

const hasDecided = ({ outcome }: BranchStep, server: Address): boolean =>
  outcome.node === server &&
  outcome.explanations.some(({ rule }) => getNotableKind(rule) === 'decide');

const isKnown = ({ facts }: Snapshot, slot: number): boolean =>
  getSlotFacts(facts, slot).learned.length > 0;

function isMissing({ world }: Snapshot, server: Address, slot: number): boolean {
  const state = getServerState(world, server);
  return state !== null && slot >= getFirstRetainedSlot(state) && !isDecidedIn(state, slot);
}

/** A proposal far beyond the log's end leaves more slots than are worth searching. */
const MAX_SEARCHED_SLOTS = 5000;

/** The slots that another server has decided, and this one has not. */
function listMissingSlots(snapshot: Snapshot, server: Address): readonly number[] {
  const state = getServerState(snapshot.world, server);
  if (!state) return [];
  const first = getFirstRetainedSlot(state);
  const end = Math.min(getHighestSlot(snapshot) + 1, first + MAX_SEARCHED_SLOTS);
  return range(first, end).filter(
    (slot) => isKnown(snapshot, slot) && isMissing(snapshot, server, slot),
  );
}
