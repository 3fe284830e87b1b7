import {
  getFirstRetainedSlot,
  getLastKnownSlot,
  getNodeKvState,
  getServerData,
  getProposalWindow as windowIn,
} from '../../cluster/serverQueries';
import { getProtocolOf, PROTOCOL_TRAITS } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { findServer } from '../../sim/world';
import { capitalize, getProtocolLabels, type ProtocolLabels } from './protocolLabels';

/** Key slot numbers of one server's log; null where there is none yet. */
export interface LogProgress {
  /** Min, or DSLabs' firstNonCleared. */
  readonly firstKept: number;
  /** Max, or DSLabs' lastNonEmpty. */
  readonly lastHeard: number | null;
  /** The last slot applied in order. Also null if nothing executes the log. */
  readonly applied: number | null;
  /** The application's latest Done in basic Paxos; null in Multi-Paxos. */
  readonly done: number | null;
}

/** One of the numbers shown next to a server's name in the log. */
export interface LogMarker {
  readonly of: keyof LogProgress;
  /** `name` is the full name, `label` the heading of its narrow column. */
  readonly name: string;
  readonly label: string;
  readonly title: string;
}

const basicMarkers = ({ position: slot }: ProtocolLabels): readonly LogMarker[] => [
  {
    of: 'firstKept',
    name: 'Min',
    label: 'Min',
    title: `Min: every ${slot} below it is forgotten here`,
  },
  {
    of: 'lastHeard',
    name: 'Max',
    label: 'Max',
    title: `Max: the highest ${slot} this server has heard of`,
  },
  {
    of: 'done',
    name: 'Done',
    label: 'Done',
    title: 'Done: this server’s application needs nothing up to here',
  },
];

const leaderMarkers = ({ accepted, decided, applied }: ProtocolLabels): readonly LogMarker[] => [
  {
    of: 'firstKept',
    name: 'first non-cleared',
    label: 'First',
    title: 'First non-cleared, the bracket: every slot before it is cleared here',
  },
  {
    of: 'lastHeard',
    name: 'last non-empty',
    label: 'Last',
    title: `Last non-empty, the bar: the highest slot in which anything is ${accepted} or ${decided} here`,
  },
  {
    of: 'applied',
    name: applied,
    label: capitalize(applied),
    title: `${capitalize(applied)}, the line below: this server has ${applied} every slot up to here, in order`,
  },
];

export function getLogMarkers(
  protocol: Snapshot['protocol'],
  labels: ProtocolLabels,
): readonly LogMarker[] {
  return (PROTOCOL_TRAITS[protocol].isPerInstance ? basicMarkers : leaderMarkers)(labels);
}

/** For a crashed server, reads its disk. */
export function getLogProgress({ world, protocol }: Snapshot, server: Address): LogProgress {
  const { first } = getProtocolLabels(protocol);
  const node = findServer(world, server);
  const serverData = node ? getServerData(node) : null;
  if (!node || !serverData) return { firstKept: first, lastHeard: null, applied: null, done: null };
  const begun = (slot: number | undefined) => (slot === undefined || slot < first ? null : slot);
  return {
    firstKept: getFirstRetainedSlot(serverData),
    lastHeard: begun(getLastKnownSlot(serverData)),
    applied: begun(
      getProtocolOf(serverData).getLastExecutedSlot(serverData) ?? getNodeKvState(node)?.applied,
    ),
    done: begun('done' in serverData ? serverData.done[server - 1] : undefined),
  };
}

/**
 * The slots in which a server may propose (PMMC's WINDOW). Null if they are unbounded or the server
 * is down.
 */
export function getProposalWindow(
  { world }: Snapshot,
  server: Address,
): readonly [number, number] | null {
  const node = findServer(world, server);
  const serverData = node?.state ? getServerData(node) : null;
  return serverData && windowIn(serverData);
}

/** "S2, Min 0", "S2, last non-empty none". */
export function formatLogMarkerLabel(
  server: string,
  { name }: LogMarker,
  value: number | null,
): string {
  return `${server}, ${name} ${value ?? 'none'}`;
}
