import { type Ballot, compareBallots } from '#protocols/shared/ballot';
import { usesOneBallotForAllSlots } from '../lineKinds.ts';
import { type ImportedTrace, isPhase2Step } from '../trace.ts';

/**
 * Whether the trace's protocol has a leader, meaning that a proposer keeps its ballot from slot to
 * slot.
 */
export const hasLeader = ({ protocol, hasSlotsInP1b = false }: ImportedTrace): boolean =>
  hasSlotsInP1b || usesOneBallotForAllSlots(protocol);

/**
 * Returns the lowest ballot of a run with a leader, if it was used in phase 2 although nobody
 * prepared or promised it. Otherwise returns null.
 */
export function findUnpreparedBallot(trace: ImportedTrace): Ballot | null {
  if (!hasLeader(trace)) return null;
  let [proposed, prepared] = [null as Ballot | null, null as Ballot | null];
  const min = (a: Ballot | null, b: Ballot) => (a && compareBallots(a, b) <= 0 ? a : b);
  for (const step of trace.steps) {
    if (step.ballot === null) continue;
    if (isPhase2Step(step)) proposed = min(proposed, step.ballot);
    if (step.act === 'prepare' || step.act === 'promise') prepared = min(prepared, step.ballot);
  }
  return prepared === null || compareBallots(proposed, prepared) < 0 ? proposed : null;
}
