import { formatServers } from '../../paxos/ruleText';
import { getProtocol } from '../../protocols/registry';
import { isOrAre } from '../../session/narration/obstacles';
import { hasBusyClient } from '../../session/playback/visibleChanges';
import { getHighestSlot, getLogCell } from '../../session/queries/logCells';
import { getLogProgress } from '../../session/queries/logMarkers';
import { findMinStanding, listHolders, type MinStanding } from '../../session/queries/minStanding';
import { type Address, formatAddress } from '../../sim/address';
import type { LogNote } from '../../ui/diagrams/log/model';
import { getProgressMarker } from './logFields';
import type { LogSource } from './logSource';

/** Null where the log does not explain Min, or where a bug makes the observer forget by another rule. */
export function findExplainedStanding(source: LogSource): MinStanding | null {
  const { snapshot, scenario, labels, explainsMin } = source;
  if (!explainsMin || !source.showsGarbageCollection) return null;
  const isFirstSlot = getHighestSlot(snapshot) <= labels.first;
  if (explainsMin === 'at rest' && isFirstSlot) return null;
  const standing = findMinStanding(snapshot, scenario.cluster);
  if (!standing) return null;
  const { observer, min, lowestHeard } = standing;
  // A new leader may have cleared slots on its predecessor's word, before hearing from everyone itself.
  const mayBeAhead =
    getProtocol(snapshot.protocol).hasLeader && (snapshot.world.broken ?? []).length === 0;
  const followsRule = min === lowestHeard + 1 || (mayBeAhead && min > lowestHeard);
  if (!followsRule) return null;
  const hasForgottenEarly =
    getLogCell(snapshot, observer, min).state === 'untouched' &&
    (getLogProgress(snapshot, observer).done ?? -1) >= min;
  return hasForgottenEarly ? null : standing;
}

/** Follows the label of a bar. A server may be further than the others know. */
export function describeHoldUp(
  source: LogSource,
  standing: MinStanding | null,
  server: Address,
): string | undefined {
  if (!standing || !listHolders(standing, 'fault').includes(server)) return undefined;
  const { of } = getProgressMarker(source);
  const { min, lowestHeard } = standing;
  const isFurther = (getLogProgress(source.snapshot, server)[of] ?? -1) >= min;
  if (!isFurther) return of === 'done' ? 'holds Min back' : 'holds clearing back';
  return lowestHeard < source.labels.first ? 'but not heard' : `but last heard as ${lowestHeard}`;
}

/** Why Min is what it is, and in whose view. */
export function getMinNotes(source: LogSource, standing: MinStanding | null): readonly LogNote[] {
  if (!standing) return [];
  const { snapshot, explainsMin, highlights } = source;
  const { observer, holders } = standing;
  // In a running cluster some server is always a moment behind, which is no hold-up.
  const causes =
    explainsMin === 'when waiting' ? (['fault', 'behind'] as const) : (['fault'] as const);
  const stuck = listHolders(standing, ...causes);
  const waitsForOthers = holders.length > 0 && holders.every(({ server }) => server !== observer);
  if (explainsMin === 'when waiting' && !waitsForOthers) return [];
  const isAheadOfOthers = snapshot.world.nodes.some(
    ({ address }) => getLogProgress(snapshot, address).firstKept < standing.min,
  );
  const isInPassing = hasBusyClient(snapshot.world) && !(source.isHalted && isAheadOfOthers);
  if (explainsMin === 'at rest' && stuck.length === 0 && isInPassing) return [];

  const text =
    stuck.length > 0 ? describeStuck(source, standing, stuck) : describeRoutine(source, standing);
  const isEmphasized = holders.some(({ server }) => highlights?.part?.(server, 'blocking'));
  return text ? [{ kind: 'gc', text, isEmphasized }] : [];
}

function describeStuck(
  source: LogSource,
  { observer, min }: MinStanding,
  stuck: readonly Address[],
): string {
  const { of, name } = getProgressMarker(source);
  const awaited = of === 'done' ? `${name} ${min}` : `“${name} ${min}”`;
  const subject = `${formatServers(stuck)} ${isOrAre(stuck.length)}`;
  return `${subject} holding up garbage collection: ${formatAddress(observer)} has not heard ${awaited} from ${stuck.length === 1 ? 'it' : 'them'}.`;
}

const MAX_NAMED_SERVERS = 3;

function describeRoutine(
  source: LogSource,
  { observer, min, lowestHeard, holders }: MinStanding,
): string | null {
  const { first, position, applied, forgotten } = source.labels;
  const name = formatAddress(observer);
  const servers = holders.map(({ server }) => server);
  const who =
    servers.length > MAX_NAMED_SERVERS ? `${servers.length} servers` : formatServers(servers);
  const areLevel = servers.length === 0;
  if (getProgressMarker(source).of === 'done') {
    if (min === first)
      return `${name}’s Min is ${min}: it has heard no Done from ${areLevel ? 'any server' : who} yet.`;
    // The bars of those servers would seem to contradict a sentence on the lowest Done.
    const ownDones = new Set(servers.map((one) => getLogProgress(source.snapshot, one).done ?? -1));
    const [ownDone = -1] = ownDones;
    if (ownDones.size === 1 && ownDone > lowestHeard)
      return `${name}’s Min is ${lowestHeard} + 1: it last heard Done ${lowestHeard} from ${who}, whose Done ${ownDone} has not reached it yet.`;
    return `${name}’s Min is ${lowestHeard} + 1: the lowest Done that it has heard is ${lowestHeard}, from ${areLevel ? 'every server' : who}.`;
  }
  if (!areLevel)
    return `${name} keeps ${position} ${min}: it has not heard “${applied} ${min}” from ${who}.`;
  return min > first && min === lowestHeard + 1
    ? `${name} has ${forgotten} up to ${position} ${lowestHeard}, which every replica has ${applied}.`
    : null;
}
