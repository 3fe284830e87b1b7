import { getFirstChosenSlot, getSlotFacts } from '../../check/recordFacts';
import { getMessageCategory, isMessageAboutSlot } from '../../cluster/messages';
import { getPresenter } from '../../cluster/presenters';
import {
  getFirstRetainedSlot,
  getNodeKvState,
  getSlotStatus,
  isHole,
  isProposingInSlot,
} from '../../cluster/serverQueries';
import { formatList } from '../../paxos/ruleText';
import type { LogRowView } from '../../paxos/viewModels';
import type { Snapshot } from '../../scenario/run';
import { getValueBadge } from '../../session/facts/valueBadges';
import { getHighestSlot, getServerData } from '../../session/snapshot/logCells';
import { getLogProgress } from '../../session/snapshot/logMarkers';
import { formatAddress } from '../../sim/address';
import type { LogNote } from '../../ui/diagrams/log/model';
import { formatSession } from './logFields';
import { type HoleSource, MAX_LISTED, mindsHoles } from './logNotes';
import type { LogSource } from './logSource';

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
  const isBeingFilled = running.some(({ state }) => isProposingInSlot(state, slot));
  const isDecisionInFlight = snapshot.world.wires.some(
    ({ message }) => getMessageCategory(message) === 'decided' && isMessageAboutSlot(message, slot),
  );
  if (isBeingFilled || isDecisionInFlight) return [];
  const text = `No request is waiting for the hole in ${labels.position} ${slot}. Click it to propose a no-op.`;
  const briefText = `Click the hole in ${labels.position} ${slot} to propose a no-op.`;
  return [{ kind: 'hole', text, briefText }];
}

/** Says why the log has no columns. */
export function getEmptyLogNotes({ snapshot, labels, invites }: LogSource): readonly LogNote[] {
  const { world, facts } = snapshot;
  const isAsked = facts.calls.length + facts.commands.length > 0;
  if (isAsked) return [{ kind: 'info', text: 'No server has accepted anything yet.' }];
  const hasClients = world.clerks.length > 0;
  if (hasClients && !invites) return [];
  const hint = hasClients ? 'Send a Put, Append or Get.' : labels.emptyLogHint;
  return [{ kind: 'info', text: `Nothing has been proposed yet. ${hint}` }];
}

/** Once the latest request has come twice, this shows the entry that keeps it from being applied twice. */
export function getDuplicateNotes(
  { snapshot, labels }: LogSource,
  rows: readonly LogRowView[],
): readonly LogNote[] {
  const { facts, world } = snapshot;
  const call = facts.calls.at(-1);
  const retry = call?.tries.slice(1).at(-1);
  if (!call || !retry || (world.broken ?? []).length > 0) return [];
  const [choice] = getSlotFacts(facts, getFirstChosenSlot(facts, call)).chosen;
  const { skippedBy = [] } = getSlotFacts(facts, getHighestSlot(snapshot));
  const hasReplied = (server: number): boolean =>
    server === call.answeredBy ||
    world.wires.some(
      ({ from, to, message }) => from === server && to === call.clerk && message.kind === 'reply',
    );
  const wasChosenBefore = choice !== undefined && choice.at < retry.at;
  const catchers = [...(wasChosenBefore ? retry.servers.filter(hasReplied) : []), ...skippedBy];
  for (const server of catchers) {
    const entry = rows[server - 1]?.store?.sessions.find(
      ({ clerk, id }) => clerk === call.clerk && id === call.id,
    );
    if (!entry) continue;
    const fact = `${formatAddress(server)}’s duplicate table has ${formatSession(entry)}`;
    const text = `${fact}, so that request is ${labels.applied} only once.`;
    return [{ kind: 'info', text, briefText: `${fact}.` }];
  }
  return [];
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
