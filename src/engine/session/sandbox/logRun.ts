/* Creates and opens a run that starts from a log that the user typed into *Set up a log*. */

import { range } from 'd3-array';
import { isJsonEqual } from '#lib/json';
import type { ProtocolName } from '#protocols/api/settings';
import { getProtocol } from '#protocols/registry/protocols';
import { type Ballot, isSameBallot, maxBallot } from '#protocols/shared/ballot';
import { formatAddress } from '#simulator/address';
import type { ClusterSettings, Scenario } from '../../scenario/format/index.ts';
import { LOG_GRID } from '../../scenario/format/limits.ts';
import type { TypedLog } from '../../scenario/format/types.ts';
import { createRun, type Snapshot } from '../../scenario/run.ts';
import { isOwnRun, isUnscripted } from '../../scenario/runKinds.ts';
import { getLogCell } from '../../snapshot/logCells.ts';
import { getLeaders } from '../../snapshot/requestOutlook.ts';
import type { Session } from '../session.ts';
import { SANDBOX_SPEED } from '../state/speed.ts';
import { keepingHand } from './byHand.ts';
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
  const { initial } = createRun(scenario);
  const [leader] = getLeaders(initial.world);
  if (leader) return `${formatAddress(leader)} leads.`;
  if (!successor) return 'No server leads.';
  const ballot = initial.facts.followed.reduce(maxBallot, null);
  const last = isShown(initial, ballot) ? ballot?.server : undefined;
  const next = `${formatAddress(successor)} is about to start an election.`;
  return last && last !== successor ? `${formatAddress(last)} led last, and ${next}` : next;
}

/** Whether a cell of the log shows this ballot. Any other ballot belongs to the hidden history. */
function isShown(snapshot: Snapshot, ballot: Ballot | null): boolean {
  const { first } = getProtocol(snapshot.protocol);
  return snapshot.world.nodes.some(({ address }) =>
    range(first, first + LOG_GRID.slots).some((slot) => {
      const cell = getLogCell(snapshot, address, slot);
      return cell.state === 'accepted' && isSameBallot(cell.ballot ?? null, ballot);
    }),
  );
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
  keepingHand(session, scenario, () => session.open(scenario, null));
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
