import { compareBallots } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import { usesOneBallotForAllSlots } from '../lineKinds.ts';
import {
  formatImportedBallot,
  type ImportedAction,
  type ImportedStep,
  type ImportedTrace,
} from '../trace.ts';

/** Describes which events would appear in the trace if they had happened. */
export interface LogCoverage {
  /**
   * Whether a reply could have arrived without being logged.
   * @param to the proposer that receives the reply, or null for any proposer
   */
  mayBeUnlogged(reply: 'promise' | 'accepted', from: Address, to: Address | null): boolean;
  /** Whether the acceptor logs every vote it casts, including those dropped in flight. */
  logsVotes(acceptor: Address): boolean;
  /** Whether the trace is declared complete and logs promises. */
  readonly hasAllPromises?: boolean;
  /** Whether the trace is declared complete and logs decisions. */
  readonly hasAllDecisions?: boolean;
}

const ANYTHING_MISSING: LogCoverage = { mayBeUnlogged: () => true, logsVotes: () => false };

const REQUEST_FOR_REPLY = { promise: 'prepare', accepted: 'accept' } as const;

/**
 * Infers which events the traced program logs. All peers run the same program, so if one logs a
 * kind of send or receipt, so does every peer that logs at all. A peer's messages to itself are
 * often function calls and go unlogged.
 */
export function inferLogCoverage(trace: ImportedTrace): LogCoverage {
  const voters = new Set<Address>();
  for (const { act, peer, from, to } of trace.steps)
    if (act === 'accepted' && peer === from && to !== from) voters.add(from);
  if (trace.shows === 'all')
    return {
      mayBeUnlogged: () => false,
      logsVotes: () => voters.size > 0,
      hasAllPromises: trace.steps.some(({ act }) => act === 'promise'),
      hasAllDecisions: trace.steps.some(({ act }) => act === 'decide' || act === 'decided'),
    };
  if (trace.shows === 'some') return ANYTHING_MISSING;
  const writers = new Set<Address>(trace.doAllPeersLog ? trace.names.map((_, i) => i + 1) : []);
  const proposers = new Set<Address>();
  const written = {
    sent: new Set<ImportedAction>(),
    heard: new Set<ImportedAction>(),
    inside: new Set<ImportedAction>(),
  };
  const latestRequests = new Map<Address, ImportedStep>();
  for (const step of trace.steps) {
    const { act: action, peer, from, to } = step;
    writers.add(peer);
    if (from !== null && (action === 'prepare' || action === 'accept')) {
      proposers.add(from);
      latestRequests.set(from, step);
    }
    // A reply without a receiver goes to the peer itself if it answers that peer's own ballot.
    if (to === null && answers(step, latestRequests.get(peer))) written.inside.add(action);
    written[from === to ? 'inside' : peer === from ? 'sent' : 'heard'].add(action);
  }
  return {
    logsVotes: (acceptor) =>
      voters.has(acceptor) && (!proposers.has(acceptor) || written.inside.has('accepted')),
    mayBeUnlogged(reply, from, to) {
      const askers = to === null ? [...proposers] : [to];
      const asksItself = askers.includes(from);
      if (asksItself && !(writers.has(from) && written.inside.has(reply))) return true;
      const others = askers.filter((asker) => asker !== from);
      if (asksItself && others.length === 0) return false;
      const isSeenAtSending = writers.has(from) && written.sent.has(reply);
      const isHeard = written.heard.has(reply) && others.every((asker) => writers.has(asker));
      return !isSeenAtSending && !isHeard;
    },
  };
}

const answers = (reply: ImportedStep, request: ImportedStep | undefined) =>
  (reply.act === 'promise' || reply.act === 'accepted') &&
  request?.act === REQUEST_FOR_REPLY[reply.act] &&
  request.position === reply.position &&
  compareBallots(request.ballot, reply.ballot) === 0;

/**
 * Whether lines are evidently missing from the trace: some reply has no logged request, although
 * its proposer logs requests.
 */
export function hasMissingLines({
  steps,
  protocol,
}: Pick<ImportedTrace, 'steps' | 'protocol'>): boolean {
  const createRequests = () => ({
    askers: new Set<Address | null>(),
    slotsByBallot: new Map<string | null, Set<number | null>>(),
  });
  const requests = { prepare: createRequests(), accept: createRequests() };
  const isForAllSlots = usesOneBallotForAllSlots(protocol);
  const getSlot = ({ position }: ImportedStep, request: ImportedAction) =>
    isForAllSlots && request === 'prepare' ? null : position;
  const getBallot = ({ ballot }: ImportedStep) => ballot && formatImportedBallot(ballot);
  for (const step of steps) {
    if (step.act !== 'prepare' && step.act !== 'accept') continue;
    const { askers, slotsByBallot } = requests[step.act];
    const ballot = getBallot(step);
    slotsByBallot.set(
      ballot,
      (slotsByBallot.get(ballot) ?? new Set<number | null>()).add(getSlot(step, step.act)),
    );
    if (step.peer === step.from) askers.add(step.from);
  }
  return steps.some((step) => {
    const { act: action, from, to } = step;
    if ((action !== 'promise' && action !== 'accepted') || from === to) return false;
    const request = REQUEST_FOR_REPLY[action];
    const { askers, slotsByBallot } = requests[request];
    return askers.has(to) && !slotsByBallot.get(getBallot(step))?.has(getSlot(step, request));
  });
}
