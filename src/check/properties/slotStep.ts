import type { SlotState } from '../../cluster/protocol';
import { getSlotState, getTouchedSlots } from '../../cluster/serverQueries';
import { getServerState, type ObservedStep } from '../../cluster/world';
import { isSameBallot } from '../../paxos/ballot';
import type { Vote } from '../../paxos/vote';
import type { PaxosInstance } from '../../protocols/basic';
import { getInstance } from '../../protocols/basic/adapter/getInstance';
import type { Address } from '../../sim/address';
import { type GhostFacts, getSlotFacts, type SlotFacts } from '../recordFacts';
import type { PropertyInfo, SafetyProperty } from './property';

/** One step's effect on one slot at one server, with the slot's facts. */
export interface SlotStep {
  readonly seq: number;
  readonly server: Address;
  readonly previous: SlotState | undefined;
  readonly is: SlotState | undefined;
  readonly known: SlotFacts;
  /** The server's roles in this instance (basic Paxos only). */
  readonly rolesBefore: PaxosInstance | undefined;
  readonly roles: PaxosInstance | undefined;
  readonly step: ObservedStep;
  /** The acceptor cast a vote. */
  readonly voted: boolean;
  /** That vote is part of a quorum that chose a value. */
  readonly chose: boolean;
  readonly learned: boolean;
  /** The proposer's value or ballot changed. */
  readonly proposed: boolean;
  /** The acceptor's promised ballot changed. */
  readonly promised: boolean;
}

export function isSameVote(a: Vote | null, b: Vote | null): boolean {
  if (a === null || b === null) return a === b;
  return a === b || (a.value === b.value && isSameBallot(a.ballot, b.ballot));
}

/** One entry for each slot the step touches. */
function createSlotSteps(step: ObservedStep, facts: GhostFacts): readonly SlotStep[] {
  const server = step.outcome.node;
  if (server === null) return [];
  const [before, after] = [getServerState(step.before, server), getServerState(step.after, server)];
  return getTouchedSlots(step, server).map((seq) => {
    const [was, is] = [getSlotState(before, seq), getSlotState(after, seq)];
    const [rolesBefore, roles] = [getInstance(before, seq), getInstance(after, seq)];
    const known = getSlotFacts(facts, seq);
    const vote = is?.vote ?? null;
    const voted = vote !== null && !isSameVote(vote, was?.vote ?? null);
    const chose = voted && isInChosenQuorum(known, vote, server);
    const decided = is?.decided ?? null;
    const learned = decided !== null && decided !== was?.decided;
    const proposed =
      roles !== undefined &&
      roles.proposer !== rolesBefore?.proposer &&
      (roles.proposer.context.value !== rolesBefore?.proposer.context.value ||
        roles.proposer.context.ballot !== rolesBefore?.proposer.context.ballot);
    const promised = is !== undefined && is.promised !== (was?.promised ?? null);
    const what = { voted, chose, learned, proposed, promised };
    return { seq, server, previous: was, is, known, rolesBefore, roles, step, ...what };
  });
}

function isInChosenQuorum({ chosen }: SlotFacts, { ballot }: Vote, server: Address): boolean {
  return chosen.some(
    (choice) => isSameBallot(choice.ballot, ballot) && choice.acceptors.includes(server),
  );
}

/** Cached, because all properties request the same step in turn. */
let latest: { step: ObservedStep; facts: GhostFacts; scenes: readonly SlotStep[] } | null = null;

export function getSlotSteps(step: ObservedStep, facts: GhostFacts): readonly SlotStep[] {
  if (latest?.step !== step || latest.facts !== facts) {
    latest = { step, facts, scenes: createSlotSteps(step, facts) };
  }
  return latest.scenes;
}

interface SlotChecks {
  concerns(view: SlotStep): boolean;
  check(view: SlotStep): ReturnType<SafetyProperty['check']>;
  readonly prove?: SafetyProperty['prove'];
}

/** Defines a property that is checked for each slot a step touches. */
export function slotProperty(
  info: Omit<PropertyInfo, 'scope' | 'of'>,
  { concerns, check, prove }: SlotChecks,
): SafetyProperty {
  return {
    ...info,
    scope: 'server',
    of: 'server',
    concerns(step, facts) {
      for (const view of getSlotSteps(step, facts)) if (concerns(view)) return true;
      return false;
    },
    check(step, facts) {
      for (const view of getSlotSteps(step, facts)) {
        const broken = concerns(view) ? check(view) : null;
        if (broken) return { seq: view.seq, server: view.server, ...broken };
      }
      return null;
    },
    ...(prove && { prove }),
  };
}
