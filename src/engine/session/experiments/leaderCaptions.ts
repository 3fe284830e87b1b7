/* Script steps and captions that are shared by several experiments in protocols with a leader. */

import type { PeerName } from '../../scenario/format/index.ts';
import { sent } from './points.ts';
import { hasPings, type ScriptBuilder, timeOutFirst } from './scriptBuilder.ts';

/**
 * The last sentence of a Multi-Paxos experiment's final caption. The client has to retry, because
 * the old leader drops the request that lost slot 1.
 */
export const RETRIES_IN_SLOT_2 = 'A client has to retry **a=x**, which goes to slot 2.';

/**
 * Adds script steps in which `candidate` times out after the leader `old` has crashed, and a
 * caption at the moment when it sends its prepare.
 */
export function startElection(script: ScriptBuilder, candidate: PeerName, old: PeerName): void {
  const oldBallot = script.getPromisedBallot(candidate);
  const { election } = script.cluster.timers;
  if (!election) timeOutFirst(script, candidate);
  const endsFirst = (whose: string): string =>
    election ? `, and ${whose} timeout ends first` : '';
  script.waitFor({ not: { promised: { peer: candidate, ballot: oldBallot } } });
  script.say(
    hasPings(script)
      ? `${old} no longer answers pings${endsFirst(`${candidate}’s`)}. So ${candidate} starts a scout, which runs phase 1 once for all slots.`
      : `${candidate} hears no more heartbeats${endsFirst('its')}. To lead, it must first run phase 1, once for all slots.`,
  );
  const voters = script.servers.filter((server) => server !== candidate && server !== old);
  script.point(...voters.map((to) => sent({ kind: 'p1a', from: candidate, to })));
}
