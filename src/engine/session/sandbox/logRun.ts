/* Creates and opens a run that starts from a log that the user typed into *Set up a log*. */

import { isJsonEqual } from '#lib/json';
import type { ProtocolName } from '#protocols/api/settings';
import { getProtocol } from '#protocols/registry/protocols';
import { maxBallot } from '#protocols/shared/ballot';
import { formatAddress } from '#simulator/address';
import type { ClusterSettings, Scenario } from '../../scenario/format/index.ts';
import type { TypedLog } from '../../scenario/format/types.ts';
import { createRun } from '../../scenario/run.ts';
import { isOwnRun, isUnscripted } from '../../scenario/runKinds.ts';
import { getLeaders } from '../../snapshot/requestOutlook.ts';
import type { Session } from '../session.ts';
import { SANDBOX_SPEED } from '../state/speed.ts';
import {
  createNewRun,
  createSandboxScenario,
  getNewRunOptions,
  getUsualTimers,
  listConditionsSetAside,
} from './newRun.ts';

/**
 * Returns the cluster settings for a run that starts from a log typed into *Set up a log*. They are
 * the sandbox's usual settings, on which the search for that log's history relies.
 */
export function createLogCluster(protocol: ProtocolName, peers: number): ClusterSettings {
  const { cluster } = createNewRun(createSandboxScenario(), { protocol, peers });
  return { ...cluster, timers: getUsualTimers(protocol) };
}

export function createLogScenario(
  built: Required<Pick<Scenario, 'cluster' | 'prelude'>>,
  typedLog: TypedLog,
): Scenario {
  const { protocol, peers } = built.cluster;
  const { label, hasLeader } = getProtocol(protocol);
  const scenario = {
    title: `A log of your own: ${label}, ${peers} servers`,
    ...built,
    script: [],
    origin: [],
    playback: { speed: SANDBOX_SPEED, typedLog },
  };
  const leadership = hasLeader ? ` ${describeLeadership(scenario, typedLog)}` : '';
  return { ...scenario, summary: `Suppose the servers hold this.${leadership} What happens next?` };
}

function describeLeadership(scenario: Scenario, { successor }: TypedLog): string {
  const { world, facts } = createRun(scenario).initial;
  const [leader] = getLeaders(world);
  if (leader) return `${formatAddress(leader)} leads.`;
  if (!successor) return 'No server leads.';
  const last = facts.followed.reduce(maxBallot, null)?.server;
  const next = `${formatAddress(successor)} is about to start an election.`;
  return last && last !== successor ? `${formatAddress(last)} led last, and ${next}` : next;
}

/**
 * Replaces the open run with a paused run that starts from a log typed into *Set up a log*. A toast
 * says which of the user's settings the new run does not use.
 */
export function openLogRun(session: Session, scenario: Scenario): void {
  const setAside = new Intl.ListFormat('en-GB').format(listSettingsSetAside(session, scenario));
  const notes = [
    ...(setAside ? [`This run does not use your ${setAside}.`] : []),
    ...(scenario.cluster.toSelf === 'message'
      ? ['In this run a leader sends messages to itself, because the log needs one to be lost.']
      : []),
  ];
  session.playback.pause();
  session.open(scenario, null);
  // The typed log is the user's work, so it is saved before any action.
  session.getHistory().noteChange();
  if (notes.length > 0) session.notices.showToast(notes.join(' '), setAside !== '');
}

function listSettingsSetAside(session: Session, next: Scenario): readonly string[] {
  const { scenario, snapshot } = session.store.getState();
  const { clerks, preemption, sync } = getNewRunOptions(scenario);
  const kept = { clerks: next.cluster.clerks, preemption: 'wait', sync: next.cluster.sync };
  // The bugs and settings of a lesson or an experiment are not the user's.
  const ownBugs = snapshot.world.broken?.filter(
    (id) => isUnscripted(scenario) || !scenario.cluster.broken.includes(id),
  );
  const hasOwnSettings = isOwnRun(scenario) && !isJsonEqual({ clerks, preemption, sync }, kept);
  return [
    ...(ownBugs?.length ? ['bugs'] : []),
    ...listConditionsSetAside(session, next.cluster),
    ...(hasOwnSettings ? ['cluster settings'] : []),
  ];
}
