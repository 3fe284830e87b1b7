import { compareRawBallots, type RawBallot } from './ballots';
import { usesOneBallotForAllSlots } from './lineKinds';
import type { RawPeer } from './peers';
import type { LogStatement } from './statement';

/** State that the peers of a run must remember. Lines that contradict it belong to another run. */
export interface PeerMemory {
  note(statement: LogStatement): void;
  /** Whether these later lines are impossible for peers that remember the earlier ones. */
  isContradictedBy(after: readonly LogStatement[]): boolean;
  hasWritten(peer: RawPeer): boolean;
}

export function createPeerMemory(): PeerMemory {
  const highest = new Map<string, RawBallot>();
  const decided = new Map<number | null, string | null>();
  const voted = new Set<string>();
  const writers = new Set<RawPeer>();
  const firstBallots = createFirstBallotTracker();

  function isForgotten(statement: LogStatement): boolean {
    const { kind, ballot, position: slot, value, votes } = statement;
    if (kind.act === 'decide')
      return decided.has(slot) && value !== null && decided.get(slot) !== value;
    if (ballot === null || !isOwn(statement) || !BALLOT_ACTIONS.has(kind.act)) return false;
    const place = keyOf(statement);
    const known = highest.get(place);
    const forgets = kind.name === 'promise' && votes?.length === 0 && voted.has(place);
    const isLower = known !== undefined && compareRawBallots(ballot, known) < 0;
    return forgets || isLower || firstBallots.repeatsFirstBallot(statement);
  }

  return {
    note(statement) {
      const { kind, peer, ballot, position: slot, value } = statement;
      writers.add(peer);
      firstBallots.note(statement);
      if (kind.act === 'decide') decided.set(slot, value);
      if (ballot === null || !isOwn(statement) || !BALLOT_ACTIONS.has(kind.act)) return;
      const place = keyOf(statement);
      const known = highest.get(place);
      if (!known || compareRawBallots(known, ballot) < 0) highest.set(place, ballot);
      if (kind.act === 'accepted') voted.add(place);
    },
    isContradictedBy(after) {
      // A restarted peer may have lost its state, which does not imply a new run.
      const restarted = new Set<RawPeer>();
      return after.some((statement) => {
        if (isCrashOrRestart(statement)) restarted.add(statement.peer);
        return !restarted.has(statement.peer) && isForgotten(statement);
      });
    },
    hasWritten: (peer) => writers.has(peer),
  };
}

/** Tracks the first ballot of each proposer in basic Paxos. */
interface FirstBallotTracker {
  note(statement: LogStatement): void;
  /**
   * Whether the proposer sends its first ballot to the same peer again, despite having seen a
   * decision since.
   */
  repeatsFirstBallot(statement: LogStatement): boolean;
}

export function createFirstBallotTracker(): FirstBallotTracker {
  const first = new Map<string, { ballot: string | undefined; asked: Set<RawPeer | null> }>();
  const deciders = new Set<string>();
  const places = new Map<RawPeer, Set<string>>();
  const isPrepare = (statement: LogStatement) =>
    statement.kind.act === 'prepare' &&
    !usesOneBallotForAllSlots(statement.kind.protocol) &&
    isOwn(statement);

  return {
    repeatsFirstBallot(statement) {
      if (!isPrepare(statement)) return false;
      const place = keyOf(statement);
      const known = first.get(place);
      if (!known || !deciders.has(place)) return false;
      return known.ballot === statement.ballot?.text && known.asked.has(statement.to);
    },
    note(statement) {
      const { kind, peer, to, ballot } = statement;
      if (isCrashOrRestart(statement))
        for (const forgotten of places.get(peer) ?? []) first.delete(forgotten);
      const place = keyOf(statement);
      const isDecision = kind.act === 'decide' || kind.act === 'decided';
      if (isDecision && first.has(place)) deciders.add(place);
      if (!isPrepare(statement)) return;
      const known = first.get(place) ?? { ballot: ballot?.text, asked: new Set() };
      known.asked.add(to);
      first.set(place, known);
      places.set(peer, (places.get(peer) ?? new Set()).add(place));
    },
  };
}

const isCrashOrRestart = ({ kind: { act } }: LogStatement) => act === 'crash' || act === 'restart';
const BALLOT_ACTIONS = new Set(['prepare', 'promise', 'accepted']);
const isOwn = ({ peer, from }: LogStatement) => from !== null && peer === from;

/** A Multi-Paxos promise covers all slots. */
function keyOf({ kind, peer, position: slot }: LogStatement): string {
  return `${usesOneBallotForAllSlots(kind.protocol) ? '' : slot} ${peer}`;
}
