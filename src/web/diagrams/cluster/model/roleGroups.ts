import { sum } from 'd3-array';
import type { Scenario } from '#engine/scenario/format/index';
import { ALL_SERVER_ROLES } from '#protocols/shared/presenterHelpers';
import { capitalize } from '#protocols/shared/protocolLabels';
import type { ServerRole } from '#protocols/shared/viewModels';
import { formatAddress } from '#simulator/address';
import type { ServerGroup } from '../types.ts';
import { BOX_LINES } from '../types.ts';

export interface RoleGroup extends ServerGroup {
  readonly roles: readonly ServerRole[];
}

const MAX_GROUPS = 3;
const MAX_GROUP_SIZE = 5;

/**
 * The number of text lines that a server's card needs for each role. A leader's card needs space
 * for two framed groups of rows: one for a scout that has ended, and one for a commander.
 */
const LINES: Readonly<Record<ServerRole, number>> = {
  replica: 1,
  leader: 4 + 2 * BOX_LINES,
  acceptor: 2,
};

const groupsByCluster = new WeakMap<Scenario['cluster'], readonly RoleGroup[]>();

/**
 * Groups the servers by the roles that they start with, in the order in which a request reaches
 * those roles. Spare servers, which have no role, join the acceptors. Returns no groups if a server
 * has every role, or if the roles are too mixed to form columns.
 */
export function getRoleGroups({ cluster }: Scenario): readonly RoleGroup[] {
  const groups = groupsByCluster.get(cluster) ?? groupByRoles(cluster);
  groupsByCluster.set(cluster, groups);
  return groups;
}

function groupByRoles({
  peers,
  clerks,
  roles: assigned,
}: Scenario['cluster']): readonly RoleGroup[] {
  const servers = Array.from({ length: peers }, (_, i) => {
    const roles = ALL_SERVER_ROLES.filter(
      (role) => assigned[`${role}s`]?.includes(formatAddress(i + 1)) ?? true,
    );
    return roles.length > 0 ? roles : (['acceptor'] as const);
  });
  const titles = servers.map((roles) => capitalize(roles.map((role) => `${role}s`).join(' and ')));
  const groups = [...new Set(titles)].map((title): RoleGroup => {
    const roles = servers[titles.indexOf(title)] as readonly ServerRole[];
    // A client's command is long enough to need a line of its own.
    const cardLines = roles.reduce((lines, role) => lines + LINES[role], clerks > 0 ? 1 : 0);
    const members = titles.flatMap((one, i) => (one === title ? [i] : []));
    return { title, roles, members, cardLines, hasBoxes: roles.includes('leader') };
  });
  const isTidy = groups.every(
    ({ roles, members }) =>
      roles.length < ALL_SERVER_ROLES.length && members.length <= MAX_GROUP_SIZE,
  );
  const getRank = ({ roles }: RoleGroup) =>
    sum(roles, (role) => ALL_SERVER_ROLES.indexOf(role)) / roles.length;
  return isTidy && groups.length > 1 && groups.length <= MAX_GROUPS
    ? groups.sort((a, b) => getRank(a) - getRank(b))
    : [];
}
