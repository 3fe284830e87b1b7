import { getProtocol } from '../../protocols/registry';
import { findHolderFact, findMinReason } from '../../session/facts/minFacts';
import { hasBusyClient } from '../../session/history/visibleChanges';
import { getHighestSlot, getLogCell } from '../../session/snapshot/logCells';
import { getLogProgress } from '../../session/snapshot/logMarkers';
import { findMinStanding, listHolders, type MinStanding } from '../../session/snapshot/minStanding';
import type { Address } from '../../sim/address';
import type { LogNote } from '../../ui/diagrams/log/model';
import { formatFact, formatFactSentence } from './logNotes';
import type { LogSource, NoteContext } from './logSource';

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
  const fact = standing && findHolderFact(source.snapshot, standing, server);
  return fact ? formatFact(source, fact) : undefined;
}

/** Why Min is what it is, and in whose view. */
export function getMinNotes(source: NoteContext): readonly LogNote[] {
  const { snapshot, explainsMin, highlights, standing } = source;
  if (!standing) return [];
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

  const reason = findMinReason(snapshot, standing, stuck);
  if (!reason) return [];
  const text = formatFactSentence(source, reason);
  const briefText = formatFactSentence(source, { ...reason, kind: 'progressAwaited' });
  const isEmphasized = holders.some(({ server }) => highlights?.part?.(server, 'blocking'));
  return [{ kind: 'gc', text, briefText, isEmphasized }];
}
