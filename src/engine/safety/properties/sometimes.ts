import { isClerk } from '#protocols/api/clerkCalls';
import type { PropertyInfo } from '#protocols/api/properties/property';
import type { ProtocolName } from '#protocols/api/settings';
import {
  type ClusterMessage,
  getServerState,
  type ObservedStep,
  type ServerState,
} from '#protocols/api/world';
import { getProtocol, getProtocolOf, PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { getFirstRetainedSlot, getKvState, isLeading } from '#protocols/registry/serverQueries';
import { type Ballot, compareBallots, isSameBallot } from '#protocols/shared/ballot';
import { decodeOperation } from '#protocols/shared/kv/index';
import { NO_OP } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import { type Address, CLERK_ADDRESS_BASE } from '#simulator/address';
import { findServer, type SimNode } from '#simulator/world';
import { getFirstChosenSlot, type HistoryVariables, type SlotFacts } from '../recordFacts';
import { getChosenValuesBetween } from './replicaStep';
import { getSlotSteps, type SlotStep } from './slotStep';

/**
 * A coverage condition that should hold now and then. If it never does, the absence of violations
 * means little. Unlike a safety property, it is not an error for it to stay false.
 */
export interface SometimesProperty extends Pick<PropertyInfo, 'id' | 'says' | 'needsClerks'> {
  /** The protocols it applies to. */
  readonly protocols: readonly ProtocolName[];
  /** Whether it holds for this step, or for the run up to it. `facts` are those after the step. */
  holds(step: ObservedStep, facts: HistoryVariables): boolean;
}

/** Holds if the predicate is true of any slot that the step changes. */
function inSomeSlot(
  id: string,
  statement: string,
  predicate: (view: SlotStep) => boolean,
): SometimesProperty {
  return {
    id,
    says: statement,
    protocols: PROTOCOL_NAMES,
    holds(step, facts) {
      for (const view of getSlotSteps(step, facts))
        if (changesSlot(view) && predicate(view)) return true;
      return false;
    },
  };
}

const changesSlot = ({ voted, promised, learned, proposed }: SlotStep) =>
  voted || promised || learned || proposed;

const chosen = inSomeSlot(
  'chosen',
  'Something was chosen.',
  ({ known }) => known.chosen.length > 0,
);

const competed = inSomeSlot(
  'competed',
  'Two ballots competed for one position.',
  ({ known }) => haveTwoBallots(known.asked) || haveTwoBallots(known.promises),
);

function haveTwoBallots(all: readonly { readonly ballot: Ballot }[]): boolean {
  for (let i = 1; i < all.length; i++)
    if (!isSameBallot(all[i]?.ballot ?? null, all[0]?.ballot ?? null)) return true;
  return false;
}

const preempted: SometimesProperty = {
  id: 'preempted',
  says: 'A server rejected a ballot because it had promised a higher one.',
  protocols: PROTOCOL_NAMES,
  holds: ({ outcome: { posted } }) =>
    posted.some(({ wire: envelope }) => isRejection(envelope.message)),
};

function isRejection(message: ClusterMessage): boolean {
  switch (message.kind) {
    case 'reject':
    case 'p1b':
    case 'p2b':
      return compareBallots(message.promised, message.ballot) > 0;
    default:
      return false;
  }
}

const adopted = inSomeSlot(
  'adopted',
  'A later ballot adopted a value that was accepted in an earlier one.',
  ({ known }) =>
    known.asked.some(({ ballot, value }) =>
      known.ballots.some(
        (votes) => votes.value === value && compareBallots(votes.ballot, ballot) < 0,
      ),
    ),
);

const overwritten = inSomeSlot(
  'overwritten',
  'An acceptor replaced its accepted value with one from a higher ballot.',
  ({ voted, previous, is }) =>
    voted &&
    compareBallots(is?.vote?.ballot ?? null, previous?.vote?.ballot ?? null) > 0 &&
    hadVoted(previous),
);

const hadVoted = (was: SlotStep['previous']) => (was?.vote ?? null) !== null;

const overruled = inSomeSlot(
  'overruled',
  'A value that a minority had accepted lost to another one.',
  ({ known: { chosen, ballots } }) =>
    chosen.some((choice) => ballots.some((votes) => votes.value !== choice.value)),
);

const chosenUnknown = inSomeSlot(
  'unknown',
  'A value was chosen before any server knew.',
  ({ chose, known }) => chose && known.learned.length === 0,
);

const chosenAgain = inSomeSlot(
  'chosen again',
  'A chosen value was chosen again at a higher ballot.',
  ({ known }) => known.chosen.length > 1 && haveOneValue(known),
);

function haveOneValue({ chosen }: SlotFacts): boolean {
  return chosen.every(({ value }: Vote) => value === chosen[0]?.value);
}

const holeFilled = inSomeSlot('hole filled', 'A hole was filled by a no-op.', ({ known }) =>
  known.chosen.some(({ value }) => value === NO_OP),
);

const forgot: SometimesProperty = {
  id: 'forgotten',
  says: 'A server garbage-collected part of its log.',
  protocols: PROTOCOL_NAMES,
  holds({ outcome: { node }, after }) {
    const state = node === null ? null : getServerState(after, node);
    return state !== null && getFirstRetainedSlot(state) > getProtocolOf(state).first;
  },
};

const restarted: SometimesProperty = {
  id: 'came back',
  says: 'A server crashed and restarted.',
  protocols: PROTOCOL_NAMES,
  holds: ({ event }) => event.type === 'restart',
};

const lost: SometimesProperty = {
  id: 'lost',
  says: 'A message was lost.',
  protocols: PROTOCOL_NAMES,
  holds: ({ event, outcome: { posted, ended } }) =>
    event.type === 'drop' || ended?.how === 'crashed' || posted.some(isLost),
};

const isLost = ({ fate }: Posted[number]) => fate !== 'underWay';

const duplicated: SometimesProperty = {
  id: 'came twice',
  says: 'A message was delivered twice.',
  protocols: PROTOCOL_NAMES,
  holds: ({ event, outcome: { posted } }) =>
    event.type === 'duplicate' || (posted.length > 1 && posted.some(isCopy)),
};

type Posted = ObservedStep['outcome']['posted'];

/** The network posts a duplicate directly after its original. */
function isCopy({ wire: { message, to } }: Posted[number], i: number, posted: Posted): boolean {
  const before = posted[i - 1]?.wire;
  return before !== undefined && before.message === message && before.to === to;
}

const twoLeaders: SometimesProperty = {
  id: 'two leaders',
  says: 'Two servers considered themselves leader at the same time.',
  protocols: PROTOCOL_NAMES.filter((name) => getProtocol(name).hasLeader),
  holds({ outcome: { node }, after }) {
    const acting = node === null ? undefined : findServer(after, node);
    return acting !== undefined && leads(acting) && after.nodes.filter(leads).length > 1;
  },
};

const leads = ({ state }: SimNode<ServerState>) => state !== null && isLeading(state);

const countedOnce: SometimesProperty = {
  id: 'counted once',
  says: 'An operation appeared in the log twice and was applied once.',
  protocols: PROTOCOL_NAMES,
  needsClerks: true,
  holds(step, facts) {
    const server = step.outcome.node as Address;
    const [was, is] = [step.before, step.after].map((world) =>
      getKvState(getServerState(world, server)),
    );
    if (!was || !is || is.applied <= was.applied) return false;
    return getChosenValuesBetween(was.applied, is.applied, facts).some((value, i) => {
      const operation = value === null ? null : decodeOperation(value);
      const first = operation ? getFirstChosenSlot(facts, operation) : -1;
      return first >= 0 && first <= was.applied + i;
    });
  },
};

const clerkRetried: SometimesProperty = {
  id: 'asked again',
  says: 'A clerk timed out and retransmitted its request.',
  protocols: PROTOCOL_NAMES,
  needsClerks: true,
  holds: ({ event, outcome: { node } }, { calls }) =>
    event.type === 'fire' &&
    node !== null &&
    isClerk(node) &&
    (calls.findLast(({ clerk }) => clerk === node)?.tries.length ?? 0) > 1,
};

const overlapped: SometimesProperty = {
  id: 'overlapped',
  says: 'Two calls on one key were in flight at once.',
  protocols: PROTOCOL_NAMES,
  needsClerks: true,
  holds({ outcome: { node }, after }) {
    if (node === null || !isClerk(node)) return false;
    const keys = after.clerks.map(({ state }) => state?.context.operation?.key);
    const own = keys[node - CLERK_ADDRESS_BASE - 1];
    return own !== undefined && keys.indexOf(own) !== keys.lastIndexOf(own);
  },
};

/** In display order. Each is recorded once, at the first step where it holds. */
export const SOMETIMES_PROPERTIES: readonly SometimesProperty[] = [
  chosen,
  chosenUnknown,
  competed,
  preempted,
  adopted,
  overwritten,
  overruled,
  chosenAgain,
  holeFilled,
  forgot,
  restarted,
  lost,
  duplicated,
  twoLeaders,
  clerkRetried,
  overlapped,
  countedOnce,
];
