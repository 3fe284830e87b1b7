import { getPresenter } from '../../cluster/presenters';
import {
  getFirstRetainedSlot,
  getNodeKvState,
  getSlotStatus,
  isHole,
  isProposingInSlot,
} from '../../cluster/serverQueries';
import { type HoleSource, MAX_LISTED, mindsHoles } from '../../diagram-models/log/logNotes';
import type { LogSource } from '../../diagram-models/log/logSource';
import { formatList } from '../../paxos/ruleText';
import type { Snapshot } from '../../scenario/run';
import { getHighestSlot, getServerData } from '../../session/queries/logCells';
import { getLogProgress } from '../../session/queries/logMarkers';
import { getValueBadge } from '../../session/queries/valueBadges';
import { formatAddress } from '../../sim/address';
import type { LogGridModel, LogNote } from '../../ui/diagrams/log/model';

// Notes that only the sandbox's log has.

/** Points out the first hole that will stay until the user fills it. */
export function getUnawaitedHoleNotes(source: HoleSource): readonly LogNote[] {
  const { snapshot, labels } = source;
  const running = snapshot.world.nodes.flatMap(({ address, state }) =>
    state ? { address, state } : [],
  );
  if (running.some(({ address }) => mindsHoles(source, address))) return [];
  const holes = running.flatMap(({ state }) => {
    let slot = getFirstRetainedSlot(state);
    while (getSlotStatus(state, slot).fate === 'decided') slot++;
    return isHole(state, slot) ? slot : [];
  });
  if (holes.length === 0) return [];
  const slot = Math.min(...holes);
  if (running.some(({ state }) => isProposingInSlot(state, slot))) return [];
  const text = `No request is waiting for the hole in ${labels.position} ${slot}. Click it to propose a no-op.`;
  return [{ kind: 'hole', slot, text }];
}

/** A healthy cluster keeps its latest slot, and the one before it until the next round's messages arrive. */
const USUAL_KEPT_SLOTS = 2;

/** Whether garbage collection needs explaining: a server is not running, or slots are piling up on all of them. */
export function isGarbageCollectionHeldUp(snapshot: Snapshot): boolean {
  const { nodes } = snapshot.world;
  const highest = getHighestSlot(snapshot);
  const keepsMany = ({ address }: (typeof nodes)[number]): boolean =>
    highest - getLogProgress(snapshot, address).firstKept >= USUAL_KEPT_SLOTS;
  return nodes.some(({ status }) => status !== 'up') || nodes.every(keepsMany);
}

/** The log with only the name of its boundary, and no note on why it is there. */
export function withoutGarbageCollectionNotes(model: LogGridModel): LogGridModel {
  const { boundaryLabel, notes } = model;
  return {
    ...model,
    boundaryLabel: boundaryLabel && { ...boundaryLabel, text: boundaryLabel.brief },
    notes: notes.filter(({ kind }) => kind !== 'gc'),
  };
}

/** For a panel, where a window may have no field and its queue out of view. */
export function getWindowNotes({
  snapshot,
  scenario,
  labels,
  fields,
}: HoleSource & Pick<LogSource, 'fields'>): readonly LogNote[] {
  const { getQueuedValues } = getPresenter(snapshot.protocol).log;
  if (!getQueuedValues) return [];
  const queues = snapshot.world.nodes.flatMap(({ address: server, status }): LogNote[] => {
    const data = status === 'crashed' ? null : getServerData(snapshot, server);
    const queued = data ? getQueuedValues(data) : [];
    if (queued.length === 0) return [];
    const texts = queued.slice(0, MAX_LISTED).map((value) => getValueBadge(scenario, value).text);
    if (queued.length > MAX_LISTED) texts.push(`${queued.length - MAX_LISTED} more`);
    return [{ kind: 'info', text: `Queued at ${formatAddress(server)}: ${formatList(texts)}.` }];
  });
  const text = `Shaded: the window, or the ${labels.position}s in which a replica may propose`;
  const legend: LogNote[] = fields.includes('window') ? [{ kind: 'window', text }] : [];
  return [...legend, ...queues.slice(0, MAX_LISTED)];
}

/** Explains why applying a bare value, such as pear, has left the store empty. */
export function getEmptyStoreNotes(snapshot: Snapshot): readonly LogNote[] {
  const { world, facts } = snapshot;
  if (world.clerks.length === 0 || facts.calls.length > 0) return [];
  const hasApplied = world.nodes.some(
    ({ address }) => getLogProgress(snapshot, address).applied !== null,
  );
  const hasData = world.nodes.some((node) => getNodeKvState(node)?.database.length);
  const text = 'Only requests fill the store.';
  return hasApplied && !hasData ? [{ kind: 'info', text }] : [];
}
