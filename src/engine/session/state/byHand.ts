/*
 * Queries on *Be the network* in Multi-Paxos, where the user takes over the open run and delivers
 * its messages by hand. The mode is no part of the simulation, so it changes no digest.
 */

import { getPresenter } from '#protocols/registry/presenters';
import type { Scenario } from '../../scenario/format/index.ts';
import { isBeTheNetwork, isOwnRun } from '../../scenario/runKinds.ts';
import type { SessionState } from './state.ts';

/** Whether the user has taken over the run, so that nothing happens in it without a click. */
export const isByHand = ({ handBackTo }: Pick<SessionState, 'handBackTo'>): boolean =>
  handBackTo !== null;

/** Whether the user is the network and delivers each message, with or without a leader. */
export const isUserTheNetwork = (state: Pick<SessionState, 'scenario' | 'handBackTo'>): boolean =>
  isBeTheNetwork(state.scenario) || isByHand(state);

/**
 * Whether the user can take over a run of this scenario. The protocol must describe its leader's
 * slots for the cards. A puzzle or an exercise has its own moves.
 */
export const canTakeOver = ({ cluster, challenge }: Scenario): boolean =>
  !challenge && getPresenter(cluster.protocol).leader?.getSlotView !== undefined;

/** Whether the open run is presented with the sandbox's diagrams, rather than as a script's slides. */
export const isPresentedAsOwn = (state: Pick<SessionState, 'scenario' | 'handBackTo'>): boolean =>
  isOwnRun(state.scenario) || isByHand(state);
