/*
 * Plays a scenario's prelude: the hidden steps that lead to a run's first state. A run that begins
 * with a prepared log thereby has a real history of promises and votes.
 */

import { type ClerkCall, createCall } from '#protocols/api/clerkCalls';
import type { ClusterEvent, ClusterOutcome, ClusterWorld } from '#protocols/api/world';
import { getClusterKernel } from '#protocols/registry/kernels';
import { getProtocol } from '#protocols/registry/protocols';
import { decodeOperation, FORMER_CLERKS } from '#protocols/shared/kv/operation';
import { formatAddress } from '#simulator/address';
import { createInitialFacts, type HistoryVariables, recordFacts } from '../safety/recordFacts.ts';
import { createSafetyChecker } from '../safety/safetyChecker.ts';
import type { ClusterSettings, Scenario, Step } from './format/index.ts';
import { createInitialWorld } from './initialWorld.ts';
import { getStepAction } from './stepEvents.ts';

/**
 * One played step of a prelude (the hidden steps that lead to a run's first state), with the state
 * just before it.
 */
export interface PreludeStep {
  readonly event: ClusterEvent;
  readonly outcome: ClusterOutcome;
  readonly before: Pick<PlayedPrelude, 'world' | 'facts'>;
}

/**
 * The state after a prelude (the hidden steps that lead to a run's first state). If a step fails,
 * playing stops there and `failure` gives the reason.
 */
export interface PlayedPrelude {
  readonly world: ClusterWorld;
  readonly facts: HistoryVariables;
  readonly steps: readonly PreludeStep[];
  readonly failure: { readonly step: number; readonly reason: string } | null;
}

/**
 * Whether a protocol's runs can have a prelude (hidden steps that lead to the first state). PMMC's
 * cannot, because its servers start an election as soon as they start.
 */
export const allowsPrelude = (protocol: ClusterSettings['protocol']): boolean =>
  getProtocol(protocol).commandRole !== 'replica';

/**
 * Creates the world in which a prelude (the hidden steps that lead to a run's first state) begins.
 * Its servers are correct and its network is reliable, so that the prelude leads to the same log
 * whichever bugs and network conditions the run has.
 */
export const createPreludeWorld = (cluster: ClusterSettings): ClusterWorld =>
  createInitialWorld({
    ...cluster,
    broken: [],
    delivery: 'auto',
    storage: 'durable',
    network: { ...cluster.network, loss: 0, replyLoss: 0, duplicate: 0 },
  });

const playedPreludes = new WeakMap<
  readonly Step[],
  { readonly cluster: ClusterSettings; readonly played: PlayedPrelude }
>();

/**
 * Returns the result of playing the scenario's prelude (the hidden steps that lead to its first
 * state), or null if it has none. The result is cached, because views create many runs of one
 * scenario.
 */
export function getPlayedPrelude({
  cluster,
  prelude,
}: Pick<Scenario, 'cluster' | 'prelude'>): PlayedPrelude | null {
  if (!prelude) return null;
  const known = playedPreludes.get(prelude);
  if (known?.cluster === cluster) return known.played;
  const played = playPrelude(cluster, prelude);
  playedPreludes.set(prelude, { cluster, played });
  return played;
}

/**
 * Plays the prelude, which is the hidden steps that lead to a run's first state. Some logs can only
 * arise if a leader's message to itself is lost. So if the prelude delivers any message from a
 * server to itself, it is played with servers that send such messages, even if the run's servers
 * call themselves directly.
 */
function playPrelude(cluster: ClusterSettings, prelude: readonly Step[]): PlayedPrelude {
  const sendsToSelf = prelude.some(
    ({ verb, arg }) => verb === 'deliver' && arg.to && arg.from === arg.to,
  );
  const played = sendsToSelf ? { ...cluster, toSelf: 'message' as const } : cluster;
  const checker = createSafetyChecker(cluster.protocol, cluster.clerks > 0);
  const steps: PreludeStep[] = [];
  let world = createPreludeWorld(played);
  let facts = createPreludeFacts(cluster, prelude);
  let checks = checker.initial;

  /** Plays one step of the prelude. Returns the reason if the step fails, or null otherwise. */
  function play(step: Step, settings = played): string | null {
    const action = getStepAction(step, world) ?? { refused: 'it is not an action' };
    if ('refused' in action) return action.refused;
    const { event } = action;
    const { world: after, outcome } = getClusterKernel(settings).step(world, event);
    const observed = { before: world, event, outcome, after };
    steps.push({ event, outcome, before: { world, facts } });
    world = after;
    facts = recordFacts(facts, observed);
    checks = checker.step(checks, observed, facts);
    const [violation] = checks.violations;
    return violation ? `it violates the property ${violation.property}` : null;
  }

  let failure: PlayedPrelude['failure'] = null;
  for (const [step, action] of prelude.entries()) {
    const reason = play(action);
    if (reason !== null) failure = { step, reason };
    if (failure) break;
  }
  // A server takes its settings when it starts, so a restart makes it call itself again.
  if (played.toSelf !== cluster.toSelf)
    for (const { address } of world.nodes.filter(({ status }) => status === 'up')) {
      const arg = { peer: formatAddress(address) };
      play({ verb: 'kill', arg });
      play({ verb: 'restart', arg }, cluster);
    }
  // The run has its own settings and no messages. Only the nodes and their timers carry over.
  const { nodes, timers } = world;
  return {
    world: { ...createInitialWorld(cluster), nodes, timers, wires: [], sent: 0 },
    facts,
    steps,
    failure,
  };
}

/**
 * Creates the history variables with which a prelude (the hidden steps that lead to a run's first
 * state) starts. Each request that the prelude proposes is recorded as an unanswered call by a
 * client that has since left.
 */
function createPreludeFacts(cluster: ClusterSettings, prelude: readonly Step[]): HistoryVariables {
  const values = prelude.flatMap(({ verb, arg }) =>
    verb === 'start' || verb === 'propose' ? [arg.value] : [],
  );
  const formerCalls = [...new Set(values)]
    .flatMap((value) => decodeOperation(value) ?? [])
    .map((operation, rank): ClerkCall => createCall(operation, 0, rank));
  if (formerCalls.length === 0) return createInitialFacts(cluster.peers, cluster.clerks);
  const facts = createInitialFacts(cluster.peers, FORMER_CLERKS.last);
  return { ...facts, formerCalls, nextRank: formerCalls.length };
}
