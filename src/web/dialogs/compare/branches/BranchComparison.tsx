import { useMemo, useState } from 'react';
import type { BranchView } from '#engine/history/branchManager';
import type { Snapshot } from '#engine/scenario/run';
import type { Session } from '#engine/session/session';
import { formatMs } from '../../../design-system/formatMs';
import { usePageSession } from '../../../hooks/useSession';
import { useProtocolTerms } from '../../../hooks/useVocabulary';
import { BranchCostTable } from './BranchCostTable';
import { BranchLog } from './BranchLog';
import { BranchTimeline } from './BranchTimeline';
import { ComparisonTimeSlider } from './ComparisonTimeSlider';
import {
  type ComparedBranch,
  compareReplicas,
  compareSlots,
  findDifferingMessages,
  findEventIndexAtTime,
  pickSlotsToShow,
  toComparedBranch,
} from './compareBranches';

/** One of the two compared branches, at the selected time. */
export interface ComparisonSide {
  readonly name: string;
  readonly branch: ComparedBranch;
  readonly eventIndex: number;
  readonly snapshot: Snapshot;
}

/** Maximum number of log columns shown. */
const MAX_SLOTS = 10;

/**
 * Compares two branches at the same virtual time: chosen values, server logs, costs and timelines.
 */
export function BranchComparison({ shown, other }: { shown: BranchView; other: BranchView }) {
  const session = usePageSession();
  const { position } = useProtocolTerms();
  const read = useMemo(
    () => readBranchPair(session, shown.id, other.id),
    [session, shown.id, other.id],
  );
  const { branches, fork, times } = read;
  const [time, setTime] = useState(times.end);
  const sideOf = (compared: ComparedBranch, name: string): ComparisonSide => {
    const eventIndex = findEventIndexAtTime(compared, time, fork);
    return { name, branch: compared, eventIndex, snapshot: compared.snapshotAt(eventIndex) };
  };
  const sides = [sideOf(branches[0], shown.name), sideOf(branches[1], other.name)] as const;
  const [a, b] = [sides[0].snapshot, sides[1].snapshot];
  const slots = compareSlots(a, b);
  const maps = compareReplicas(a, b);
  return (
    <div className="branch-comparison">
      <p>
        The branches are identical up to event {fork}.{' '}
        {describeActionsSinceFork(session, [shown, other], fork)}
      </p>
      <ComparisonTimeSlider time={time} times={times} onChange={setTime} />
      <p className="branch-comparison-key">
        <b>≠</b> marks what differs. {summarizeDifferences(slots, position)}
      </p>
      <BranchCostTable sides={sides} />
      <div className="branch-comparison-sides">
        {sides.map((side, i) => (
          <section key={side.branch === branches[0] ? 'shown' : 'other'} aria-label={side.name}>
            <h3>
              <span className="branch-comparison-name">{side.name}</span>
              {i === 0 && <span className="branches-this">shown</span>}
            </h3>
            <p className="branch-comparison-key">{describePosition(side)}</p>
            <BranchLog side={side} slots={pickSlotsToShow(slots, MAX_SLOTS)} stores={maps} />
          </section>
        ))}
      </div>
      <h3>Timelines</h3>
      <p className="branch-comparison-key">
        Both diagrams use the same time axis. Thick arrows are the messages that differ.
      </p>
      {sides.map((side, i) => (
        <BranchTimeline
          key={side.branch === branches[0] ? 'shown' : 'other'}
          side={side}
          differingMessages={read.apart[i] ?? []}
          times={times}
          time={time}
        />
      ))}
    </div>
  );
}

function readBranchPair(session: Session, shown: number, other: number) {
  const branches = [shown, other].map((id) => {
    const reading = session.branches.read(id);
    if (!reading) throw new Error(`there is no branch ${id}`);
    return toComparedBranch(reading);
  }) as [ComparedBranch, ComparedBranch];
  const fork = session.branches.sharedEventIndex(shown, other);
  const ends = branches.map((compared) => compared.timeAt(compared.length));
  const times = { fork: branches[0].timeAt(fork), end: Math.max(...ends), ends };
  const until = Math.min(...ends);
  const [one, two] = branches.map(({ trace }) => trace.messages) as [
    ComparedBranch['trace']['messages'],
    ComparedBranch['trace']['messages'],
  ];
  const apart = [findDifferingMessages(one, two, until), findDifferingMessages(two, one, until)];
  return { branches, fork, times, apart };
}

/** Lists the user's actions on each branch since the fork, including those on its ancestors. */
function describeActionsSinceFork(
  session: Session,
  pair: readonly BranchView[],
  fork: number,
): string {
  const { branches } = session.store.getState();
  const getActions = (branch: BranchView | undefined): string[] => {
    if (!branch?.by || branch.forkEventIndex < fork) return [];
    return [...getActions(branches.find(({ id }) => id === branch.parent)), branch.by];
  };
  return pair
    .map((branch) => ({ name: branch.name, acts: getActions(branch) }))
    .filter(({ acts }) => acts.length > 0)
    .map(({ name, acts }) => `In ${name}: ${acts.join(' ')}`)
    .join(' ');
}

/** For example, "event 237 of 237, 17 750 ms: its end". */
function describePosition({ branch: compared, eventIndex }: ComparisonSide): string {
  const end = eventIndex === compared.length ? ': its end' : '';
  return `event ${eventIndex} of ${compared.length}, ${formatMs(compared.timeAt(eventIndex))}${end}`;
}

function summarizeDifferences(slots: ReturnType<typeof compareSlots>, position: string): string {
  const count = slots.filter(({ differs }) => differs).length;
  const all = slots.length;
  const noun = all === 1 ? position : `${position}s`;
  if (all === 0) return 'No server has any entries yet.';
  if (count === 0) return `Nothing differs in ${all} ${noun}.`;
  const cut = all > MAX_SLOTS ? ' The others are left out.' : '';
  const limitNote = count > MAX_SLOTS ? ` The first ${MAX_SLOTS} of them are shown.` : cut;
  return `${count} of ${all} ${noun} ${count === 1 ? 'differs' : 'differ'}.${limitNote}`;
}
