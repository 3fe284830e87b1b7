import { phrase } from '../../../paxos/phrase';
import { formatServers, formatValue } from '../../../paxos/ruleText';
import { getProtocol } from '../../../protocols/registry';
import { endsWithCollection } from '../../../run/history/visibleChanges';
import { listServers } from '../../../run/snapshot/connectedServers';
import { getHighestMin, getLogProgress } from '../../../run/snapshot/logMarkers';
import { findMinStanding } from '../../../run/snapshot/minStanding';
import type { Snapshot } from '../../../scenario/run';
import { type Address, formatAddress } from '../../../sim/address';
import { findHeldSlots, findLowerMin } from '../../facts/minFacts';
import type { OutcomeScope } from '../../facts/outcomeScope';
import { nameSlots, type Sentence } from './names';

/** The request in which a server fails is about the majority. Those that follow show what its absence costs. */
export function describeBlockedMin(scope: OutcomeScope): Sentence {
  const { snapshot, run, request, actions, hasBug } = scope;
  if (!request?.answer || !request.choice || actions.length > 0 || hasBug) return null;
  const standing = findMinStanding(snapshot, run.scenario.cluster);
  const held = standing && !standing.isObserverCutOff && findHeldSlots(snapshot, standing);
  if (!held) return null;
  return phrase`a majority still got ${formatValue(request.value)} chosen, but ${nameSlots(scope, ...held.slots)} cannot be forgotten without ${formatServers(held.holders)}`;
}

/** A leader's followers always forget a heartbeat later than it does. */
export function describeDifferingMins(scope: OutcomeScope): Sentence {
  const { snapshot, run, actions, hasBug } = scope;
  if (getProtocol(snapshot.protocol).hasLeader || hasBug) return null;
  const lower = findLowerMin(snapshot, run.scenario.cluster);
  if (!lower || !actions.some(({ message }) => message?.to === lower.observer)) return null;
  const { observer, min } = lower;
  const ahead = listServersPast(snapshot, min);
  return phrase`${formatServers(ahead)} ${ahead.length === 1 ? 'has' : 'have'} forgotten ${nameSlots(scope, min)}, but ${formatAddress(observer)} keeps it until it hears that all are done`;
}

const listServersPast = (snapshot: Snapshot, slot: number): readonly Address[] =>
  listServers(snapshot).filter((server) => getLogProgress(snapshot, server).firstKept > slot);

/** With a leader, garbage collection follows the outcome, at stops of its own. */
export function describeCollection(scope: OutcomeScope): Sentence {
  const { snapshot, records, eventIndex } = scope;
  if (!endsWithCollection(records, eventIndex)) return null;
  const last = getHighestMin(snapshot) - 1;
  const servers = listServersPast(snapshot, last);
  return phrase`${formatServers(servers)} ${servers.length === 1 ? 'has' : 'have'} garbage-collected up to ${nameSlots(scope, last)}`;
}
