import { getPresenter } from '../../cluster/presenters';
import { ALL_SERVER_ROLES } from '../../paxos/presenterHelpers';
import { majoritySize } from '../../paxos/quorum';
import { encodeReconfiguration } from '../../paxos/reconfiguration';
import { getLogEntryLabel } from '../../paxos/valueLabels';
import type { LogRowView } from '../../paxos/viewModels';
import type { ClusterWorld } from '../../protocol-api/world';
import type { Scenario } from '../../scenario/format';
import { getConfigurationChanges } from '../../session/queries/configurations';
import { getHighestSlot } from '../../session/queries/logCells';
import { getPartitionGroups } from '../../session/queries/partitionGroups';
import { getServerContext } from '../../session/queries/serverView';
import { type Address, formatAddress, parseAddress } from '../../sim/address';
import { findServer } from '../../sim/world';
import type { LogGridModel, LogRow } from '../../ui/diagrams/log/model';
import { buildLogColumn } from './logColumns';
import { type FieldReader, getFieldReaders } from './logFields';
import { getBoundaryLabel, getLogNotes } from './logNotes';
import { getLogRow } from './logRow';
import type { LogSource } from './logSource';

/** The log grid's model for one snapshot. Its cost does not depend on the length of the log. */
export function buildLogModel(source: LogSource): LogGridModel {
  const { snapshot, scenario, labels, showsGarbageCollection } = source;
  const rows = snapshot.world.nodes.map(({ address }) =>
    getLogRow(snapshot, address, { labels, settings: scenario.cluster }),
  );
  const fields = getFieldReaders(source);
  const changes = getConfigurationChanges(snapshot);
  const showsMembers = source.showsMembers === true || changes.length > 0;
  const lastSlot = Math.max(getHighestSlot(snapshot), changes.at(-1)?.slot ?? -1);
  return {
    slotTerm: labels.position,
    chosenHeading: source.showsChosen ? labels.chosen : null,
    membersHeading: showsMembers ? 'acceptors' : undefined,
    fields,
    rows: rows.map((row) => buildRow(source, fields, row)),
    columnCount: Math.max(0, lastSlot - labels.first + 1),
    isOpenEnded: true,
    getColumn(index) {
      const slot = labels.first + index;
      return buildLogColumn(
        { ...source, showsMembers },
        rows,
        slot,
        changes.find((change) => change.slot === slot),
      );
    },
    valueLength: getLongestValueLength(scenario) + BALLOT_LENGTH,
    boundaryLabel: showsGarbageCollection ? getBoundaryLabel(source, rows) : null,
    boundaryRow: rows.findLastIndex(({ markers }) => markers.some(({ of }) => of === 'firstKept')),
    notes: getLogNotes(source, rows),
    footerLines: showsGarbageCollection ? 2 : 1,
  };
}

function buildRow(source: LogSource, fields: readonly FieldReader[], row: LogRowView): LogRow {
  const { snapshot, highlights } = source;
  const { server, status, roles } = row;
  const name = formatAddress(server);
  const conditions = [
    ...(status === 'up' ? [] : [status]),
    ...(findServer(snapshot.world, server)?.deaf ? ['deaf'] : []),
  ];
  const isCutOff = status === 'up' && isInMinority(snapshot.world, server);
  const roleList = formatLogRoles(roles);
  // Where roles are listed, "leader" is one of them, whether or not it is active.
  const isLeader =
    source.showsLeader === true &&
    !roleList &&
    getPresenter(snapshot.protocol).leader?.getLeaderView(getServerContext(snapshot, server))
      .leadership?.active === true;
  return {
    id: server,
    name,
    accessibleName: [name, ...conditions, ...(isLeader ? ['leader'] : [])].join(', '),
    detail: conditions.join(', ') || (isCutOff ? 'cut off' : isLeader ? 'leader' : roleList),
    isLeader,
    isCutOff,
    isDown: status === 'crashed',
    isSelected: highlights?.isSelected?.(server, null),
    highlight: highlights?.row?.(server),
    values: fields.map(({ id, read }) => {
      const value = read(row);
      return (
        value && {
          ...value,
          highlight: id === 'window' ? undefined : highlights?.part?.(server, id),
        }
      );
    }),
  };
}

const isInMinority = (world: ClusterWorld, server: Address): boolean =>
  (getPartitionGroups(world) ?? []).some(
    (group) => group.includes(server) && group.length < majoritySize(world.nodes.length),
  );

/** Names the server's roles, unless it has all of them. */
function formatLogRoles(roles: LogRowView['roles']): string {
  if (roles.length === ALL_SERVER_ROLES.length) return '';
  return roles.join(', ') || 'spare';
}

const BALLOT_LENGTH = ' 1.S1'.length;

const valueLengths = new WeakMap<Scenario, number>();

/** Taken from the script, so that columns keep their width throughout a run. */
function getLongestValueLength(scenario: Scenario): number {
  const length =
    valueLengths.get(scenario) ??
    scenario.script.reduce((longest, { verb, arg }) => {
      if (verb === 'start' || verb === 'propose') return Math.max(longest, arg.value.length + 1);
      if (verb === 'reconfigure') {
        const acceptors = arg.peers.flatMap((name) => parseAddress(name) ?? []);
        // It is too long to leave room for a ballot as well.
        const { text } = getLogEntryLabel(encodeReconfiguration({ acceptors }));
        return Math.max(longest, text.length - BALLOT_LENGTH);
      }
      if (verb !== 'call' || arg.op === 'get') return longest;
      return Math.max(longest, arg.key.length + arg.op.length / 3 + (arg.value?.length ?? 0));
    }, 'no-op'.length);
  valueLengths.set(scenario, length);
  return length;
}
