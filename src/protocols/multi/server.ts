import type { ActorConfig } from '#simulator/actor';
import type { Address } from '#simulator/address';
import { createInitialState } from '#simulator/stepper';
import type { Ballot } from '../shared/ballot.ts';
import { type AcceptorState, INITIAL_ACCEPTOR } from './acceptor.ts';
import { createLeaderContext } from './electionRules.ts';
import { type LeaderState, leaderMachine } from './leader.ts';
import { INITIAL_LEARNER, type LearnerState } from './learner.ts';
import type { MultiSettings } from './settings.ts';

/**
 * A Multi-Paxos server. It has one state machine per role, each covering all slots. No role reads
 * another's context directly.
 */
export interface MultiServer {
  readonly protocol: 'multi';
  readonly self: Address;
  readonly servers: readonly Address[];
  readonly toSelf: MultiSettings['toSelf'];
  readonly acceptor: AcceptorState;
  readonly learner: LearnerState;
  readonly leader: LeaderState;
}

export function createMultiServer(
  { address, servers, timers }: ActorConfig,
  settings: MultiSettings,
): MultiServer {
  return {
    protocol: 'multi',
    self: address,
    servers,
    toSelf: settings.toSelf,
    acceptor: INITIAL_ACCEPTOR,
    learner: INITIAL_LEARNER,
    leader: createInitialState(
      leaderMachine,
      createLeaderContext(address, servers, timers, settings),
    ),
  };
}

/** The state that survives a crash. A leader restarts as a follower and never reuses a ballot. */
export interface DurableMultiServer {
  readonly acceptor: AcceptorState;
  readonly learner: LearnerState;
  readonly seen: Ballot | null;
}

export function toDurableMultiServer({
  acceptor,
  learner,
  leader,
}: MultiServer): DurableMultiServer {
  return { acceptor, learner, seen: leader.context.seen };
}

export function restoreMultiServer(
  blank: MultiServer,
  { acceptor, learner, seen }: DurableMultiServer,
): MultiServer {
  const leader = { ...blank.leader, context: { ...blank.leader.context, seen } };
  return { ...blank, acceptor, learner, leader };
}
