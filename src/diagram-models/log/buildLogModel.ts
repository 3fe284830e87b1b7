import { max, min } from 'd3-array';
import { getPresenter } from '../../cluster/presenters';
import { getFirstRetainedSlot } from '../../cluster/serverQueries';
import { NO_OP } from '../../paxos/kv';
import { ALL_SERVER_ROLES } from '../../paxos/presenterHelpers';
import { encodeReconfiguration } from '../../paxos/reconfiguration';
import type { LogRowView } from '../../paxos/viewModels';
import type { Scenario } from '../../scenario/format';
import { getConfigurationChanges } from '../../session/queries/configurations';
import { getCutOffByPartition } from '../../session/queries/cutOff';
import { getHighestSlot, getServerData } from '../../session/queries/logCells';
import { getProposalWindow } from '../../session/queries/logMarkers';
import { getServerContext } from '../../session/queries/serverView';
import { formatValueLabel, getProposedLabels } from '../../session/queries/valueBadges';
import { formatAddress, parseAddress } from '../../sim/address';
import { findServer } from '../../sim/world';
import { getChipWidth } from '../../ui/diagrams/log/fitText';
import type { LogGridModel, LogRow, LogShape } from '../../ui/diagrams/log/model';
import { getTextWidth } from '../../ui/diagrams/textWidth';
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
  const shape = getLogShape(source);
  const changes = getConfigurationChanges(snapshot);
  const showsMembers = shape.membersHeading !== undefined;
  const lastSlot = Math.max(getHighestSlot(snapshot), changes.at(-1)?.slot ?? -1);
  return {
    slotTerm: labels.position,
    ...shape,
    rows: rows.map((row) => buildRow(source, shape.fields, row)),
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
    forgottenCount: (min(rows, (row) => getFirstHeldSlot(source, row)) ?? 0) - labels.first,
    detailWidth: max(rows, ({ roles }) => getTextWidth(formatLogRoles(roles))) ?? 0,
    boundaryLabel: showsGarbageCollection ? getBoundaryLabel(source, rows) : null,
    boundaryRow: rows.findLastIndex(({ markers }) => markers.some(({ of }) => of === 'firstKept')),
    notes: getLogNotes(source, rows),
  };
}

/** A run's first request has nothing to do with garbage collection, so its boundary waits for a second slot. */
export function withoutIdleBoundary(model: LogGridModel): LogGridModel {
  const isIdle = model.columnCount <= 1 && model.forgottenCount === 0;
  return isIdle ? { ...model, boundaryLabel: null } : model;
}

/** What decides the room that the log needs. It seldom changes in a run. */
export function getLogShape(
  source: LogSource,
): LogShape & { readonly fields: readonly FieldReader[] } {
  const { snapshot, scenario, labels, showsMembers } = source;
  const hasMembers = showsMembers === true || getConfigurationChanges(snapshot).length > 0;
  return {
    chosenHeading: source.showsChosen ? labels.chosen : null,
    membersHeading: hasMembers ? 'acceptors' : undefined,
    fields: getFieldReaders(source),
    valueWidth:
      Math.max(getWidestValue(scenario), getChipWidth(formatValueLabel(NO_OP))) +
      (source.showsRequestIds ? getTextWidth(' C1.1') : 0),
    hasShortValues: getWidestValue(scenario) <= getChipWidth('W'),
    footerLines: source.showsGarbageCollection ? 2 : 1,
  };
}

function getFirstHeldSlot({ snapshot, labels }: LogSource, { server }: LogRowView): number {
  const data = getServerData(snapshot, server);
  return data ? getFirstRetainedSlot(data) : labels.first;
}

function buildRow(source: LogSource, fields: readonly FieldReader[], row: LogRowView): LogRow {
  const { snapshot, highlights, labels } = source;
  const { server, status, roles } = row;
  const name = formatAddress(server);
  const conditions = [
    ...(status === 'up' ? [] : [status]),
    ...(findServer(snapshot.world, server)?.deaf ? ['deaf'] : []),
  ];
  const isCutOff = status === 'up' && getCutOffByPartition(snapshot).includes(server);
  const roleList = formatLogRoles(roles);
  // Where roles are listed, "leader" is one of them, whether or not it is active.
  const isLeader =
    source.showsLeader === true &&
    !roleList &&
    getPresenter(snapshot.protocol).leader?.getLeaderView(getServerContext(snapshot, server))
      .leadership?.active === true;
  const window =
    source.showsWindows || source.fields.includes('window')
      ? getProposalWindow(snapshot, server)
      : null;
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
    window: window ? [window[0] - labels.first, window[1] - labels.first] : undefined,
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

/** Names the server's roles, unless it has all of them. */
export function formatLogRoles(roles: LogRowView['roles']): string {
  if (roles.length === ALL_SERVER_ROLES.length) return '';
  return roles.join(', ') || 'spare';
}

const valueWidths = new WeakMap<Scenario, number>();

/** Taken from the script, so that columns keep their width throughout a run. */
function getWidestValue(scenario: Scenario): number {
  const known = valueWidths.get(scenario);
  if (known !== undefined) return known;
  const labels = scenario.script.flatMap((step) => {
    if (step.verb === 'call' && step.arg.op === 'get') return `get ${step.arg.key}`;
    if (step.verb !== 'reconfigure') return getProposedLabels(step);
    const acceptors = step.arg.peers.flatMap((name) => parseAddress(name) ?? []);
    return formatValueLabel(encodeReconfiguration({ acceptors }));
  });
  const width = max(labels, getChipWidth) ?? 0;
  valueWidths.set(scenario, width);
  return width;
}
