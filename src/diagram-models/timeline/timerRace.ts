import { describeMessage } from '../../cluster/presenters';
import { binarySearchFirst } from '../../lib/binarySearch';
import { type Ballot, compareBallots, formatBallot, isSameBallot } from '../../paxos/ballot';
import { formatServers } from '../../paxos/ruleText';
import { NO_OP } from '../../paxos/value';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import type { TracedMessage } from '../../session/history/runTrace';
import { countSlotEvents, type SlotEvent } from '../../session/history/slotTrace';
import type { Column } from '../../ui/diagrams/columns/model';
import { type ColumnSource, getChip } from '../columns/columnParts';

/** The servers that set out by their own timers to fill a hole or to lead, and lost to another. */
export interface TimerRace {
  /** Stands for their rounds, which would make a tangle of arrows. */
  readonly column: Column;
  isLosersMessage(message: TracedMessage): boolean;
  isLosersProposal(event: SlotEvent): boolean;
}

/** Bounds the work in a run of any length. */
const MAX_RECENT = 300;
/** A single rival's arrows are easy to follow, and show why it lost. */
const MIN_LOSERS = 2;

/**
 * Null until the race is won.
 * @param start the first event of the round that is drawn
 */
export function findTimerRace(
  source: ColumnSource,
  slot: number | null,
  start: number,
): TimerRace | null {
  const { trace, snapshot, eventIndex } = source;
  const end = countSlotEvents(trace.slotEvents, eventIndex);
  const isFilling = (event: SlotEvent): boolean =>
    event.kind === 'proposal' && event.slot === slot && event.value === NO_OP;
  const fillings = trace.slotEvents.slice(Math.max(0, end - MAX_RECENT), end).filter(isFilling);
  const elected = listElected(source, start);
  const isElection = elected.length > 0;
  const chosen = getSlotFacts(snapshot.facts, slot ?? -1).chosen.map(({ ballot }) => ballot);
  const winners = isElection ? elected : chosen;
  if (winners.length === 0 || (!isElection && fillings.length < MIN_LOSERS)) return null;

  const isPreempted = (ballot: Ballot): boolean =>
    winners.some((one) => compareBallots(ballot, one) < 0);
  function isLosingPrepare({ message, from, sentEventIndex }: TracedMessage): boolean {
    const { category, ballot, coversAllSlots, slots, routine } = describeMessage(message);
    if (category !== 'prepare' || !ballot || winners.some(({ server }) => server === from))
      return false;
    if (coversAllSlots)
      return isElection && !routine && sentEventIndex >= start && isPreempted(ballot);
    const isOwnFilling = (event: SlotEvent): boolean =>
      event.kind === 'proposal' && event.server === from && event.eventIndex <= sentEventIndex;
    return slots?.[0] === slot && fillings.some(isOwnFilling);
  }
  const { sent } = snapshot.world;
  const prepares = trace.messages
    .slice(Math.max(0, sent - MAX_RECENT), sent)
    .filter(isLosingPrepare);
  const ballots = prepares.flatMap(({ message }) => describeMessage(message).ballot ?? []);
  const latestBallots = new Map(ballots.map((ballot) => [ballot.server, ballot]));
  if (latestBallots.size < MIN_LOSERS) return null;

  const losers = [...latestBallots.keys()].sort((a, b) => a - b);
  const state = ballots.every(isPreempted) ? 'preempted' : 'unfinished';
  const subject = isElection ? 'Election' : `${source.terms.Position} ${slot}`;
  const attempt = isElection ? 'campaigns of' : 'no-op, proposed by';
  const firstStep = prepares[0]?.sentEventIndex ?? start;
  return {
    column: {
      key: `race ${firstStep}`,
      name: `${subject}, ${state}: ${attempt} ${formatServers(losers)}`,
      firstStep,
      lastStep: firstStep,
      heading: [[isElection ? { text: 'election' } : getChip(source, NO_OP)]],
      marks: [...latestBallots].map(([lane, ballot]) => ({
        lane,
        kind: 'proposed',
        label: [{ text: formatBallot(ballot) }],
      })),
      footer: [{ text: state }],
      importance: 'kept',
    },
    isLosersMessage({ message }) {
      const { ballot } = describeMessage(message);
      return ballot !== null && ballots.some((one) => isSameBallot(one, ballot));
    },
    isLosersProposal: (event) =>
      event.kind === 'proposal' && isFilling(event) && latestBallots.has(event.server),
  };
}

/** The ballots with which servers have become leader since that event. */
function listElected({ trace, eventIndex }: ColumnSource, start: number): readonly Ballot[] {
  const countUpTo = (at: number): number =>
    binarySearchFirst(trace.notables.length, (i) => (trace.notables[i]?.eventIndex ?? 0) > at);
  return trace.notables
    .slice(countUpTo(start - 1), countUpTo(eventIndex))
    .flatMap(({ kind, ballot }) => (kind === 'lead' && ballot ? ballot : []));
}
