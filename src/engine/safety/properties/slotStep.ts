import type { PropertyInfo, SafetyProperty } from '#protocols/api/properties/property';
import {
  cacheLatestView,
  checksFromSlotViews,
  type StepChecks,
} from '#protocols/api/properties/stepChecks';
import type { SlotState } from '#protocols/api/protocol';
import { getServerState, type ObservedStep } from '#protocols/api/world';
import { getProtocolOf } from '#protocols/registry/protocols';
import { getSlotState } from '#protocols/registry/serverQueries';
import { isSameBallot } from '#protocols/shared/ballot';
import type { Vote } from '#protocols/shared/vote';
import { isSameVote } from '#protocols/shared/vote';
import type { Address } from '#simulator/address';
import { getSlotFacts, type HistoryVariables, type SlotFacts } from '../recordFacts.ts';

/** The effect of one step on one slot at one server, together with the slot's history variables. */
export interface SlotStep {
  readonly seq: number;
  readonly server: Address;
  readonly previous: SlotState | undefined;
  readonly is: SlotState | undefined;
  readonly known: SlotFacts;
  /**
   * Whether the slot has its own ballots and promises, rather than sharing them with the whole log.
   */
  readonly hasOwnBallots: boolean;
  readonly step: ObservedStep;
  /** Whether the acceptor cast a vote in this step. */
  readonly voted: boolean;
  /** Whether the acceptor's vote in this step is part of a quorum that chose a value. */
  readonly chose: boolean;
  readonly learned: boolean;
  /** Whether this step changed the value or ballot of the server's proposer for this slot. */
  readonly proposed: boolean;
}

/** Returns the step's effect on each slot that it touches. */
function createSlotSteps(step: ObservedStep, facts: HistoryVariables): readonly SlotStep[] {
  const server = step.outcome.node;
  if (server === null) return [];
  const [before, after] = [getServerState(step.before, server), getServerState(step.after, server)];
  const state = after ?? before;
  if (!state) return [];
  const protocol = getProtocolOf(state);
  return protocol.getTouchedSlots(step, server).map((seq) => {
    const [was, is] = [getSlotState(before, seq), getSlotState(after, seq)];
    const hasOwnBallots = is !== undefined && protocol.promiseScope === 'slot';
    const known = getSlotFacts(facts, seq);
    const vote = is?.vote ?? null;
    const voted = vote !== null && !isSameVote(vote, was?.vote ?? null);
    const chose = voted && isInChosenQuorum(known, vote, server);
    const decided = is?.decided ?? null;
    const learned = decided !== null && decided !== was?.decided;
    const proposed = protocol.changesSlotProposer?.(before, after, seq) ?? false;
    const what = { voted, chose, learned, proposed };
    return { seq, server, previous: was, is, known, hasOwnBallots, step, ...what };
  });
}

function isInChosenQuorum({ chosen }: SlotFacts, { ballot }: Vote, server: Address): boolean {
  return chosen.some(
    (choice) => isSameBallot(choice.ballot, ballot) && choice.acceptors.includes(server),
  );
}

export const getSlotSteps = cacheLatestView(createSlotSteps);

const createChecks = checksFromSlotViews(getSlotSteps);

/** Defines a property that is checked for each slot a step touches. */
export function slotProperty(
  info: Omit<PropertyInfo, 'scope' | 'of'>,
  checks: StepChecks<SlotStep>,
): SafetyProperty {
  return { ...info, scope: 'server', of: 'server', ...createChecks(checks) };
}
