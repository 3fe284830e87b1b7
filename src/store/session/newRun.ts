import { nameOf } from '../../base/address';
import { PROTOCOLS } from '../../cluster/protocols';
import type { ProtocolName } from '../../cluster/settings';
import { LATEST_EDITION } from '../../protocol/edition';
import type { Preemption } from '../../protocol/multi';
import type { Scenario } from '../../scenarios/format';
import { completeCluster, type RawCluster } from '../../scenarios/format/cluster';
import { firstCall } from '../reading/protocolWords';

/** What a run of one's own begins with. */
export interface NewRun {
  readonly protocol: ProtocolName;
  readonly peers: number;
  readonly clerks: number;
  /** What leaders do when they are preempted; nothing to the library. */
  readonly preemption: Preemption;
  /** So many servers neither vote nor lead at first, where a reconfiguration can take them in. */
  readonly spare?: number;
}

/** A cluster by the newest rules, in which nothing has been asked for yet. */
export function newRun({ protocol, peers, clerks, preemption, spare = 0 }: NewRun): Scenario {
  const { newest, hasLeader, rolesApart } = PROTOCOLS[protocol];
  const settings: Partial<RawCluster> = {
    ...newest,
    ...(hasLeader && { preemption }),
    ...(rolesApart && spare > 0 && { roles: allBut(spare, peers) }),
  };
  const cluster = completeCluster({
    protocol,
    peers,
    clerks,
    edition: LATEST_EDITION,
    ...settings,
  });
  const servers = peers === 1 ? 'One server' : `${peers} servers`;
  return {
    title: `A run of your own: ${servers.toLowerCase()}`,
    summary: `${servers}, and nothing has happened yet. ${firstThings({ protocol, clerks }).join(' ')}`,
    cluster,
    script: [],
    origin: [],
  };
}

/** The last ones are spare; somebody is left. */
function allBut(spare: number, peers: number) {
  const members = Array.from({ length: Math.max(1, peers - spare) }, (_, i) => nameOf(i + 1));
  return { leaders: members, acceptors: members };
}

/** What to do first where no script does anything. */
export function firstThings({
  protocol,
  clerks,
}: Pick<NewRun, 'clerks'> & { readonly protocol: ProtocolName }): readonly [string, string] {
  const ask =
    clerks > 0
      ? 'Let a client call, in the region Key/value.'
      : `Choose ${firstCall(protocol)}… at a server.`;
  return PROTOCOLS[protocol].hasLeader
    ? ['Press Play until a server leads.', ask]
    : [ask, 'Then press Play.'];
}
