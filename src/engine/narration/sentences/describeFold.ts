import { formatServers } from '#protocols/shared/ruleText';
import { type Address, formatAddress } from '#simulator/address';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';
import { cite, type Statement } from '../facts/evidence.ts';
import type { RunSource } from '../facts/recentEvents.ts';
import { type CatchUp, listCatchUps } from '../facts/slots/catchUps.ts';
import type { MissedSlots } from '../stops/followLags.ts';
import type { MilestonePart } from '../stops/milestoneParts.ts';
import type { Milestone } from '../stops/milestones.ts';
import { describeLostSlot } from './describeLostSlot.ts';
import { getPartEvidence } from './milestoneEvidence.ts';

/**
 * Returns the caption for a milestone (an event that gets its own caption) at which servers catch
 * up on several slots. It is worded to stay true until they have finished. Returns undefined for
 * any other milestone.
 */
export function describeFold({ parts }: Milestone, source: RunSource): Statement | undefined {
  const opening = parts.find((part) => part.fold) ?? (parts[0] as MilestonePart);
  const { fold, step } = opening;
  const server = step.outcome.node ?? 0;
  const { position } = getProtocolLabels(step.after.protocol);
  const catchUps = listCatchUps(source);
  const lags = fold?.lags ?? listShortLags(parts, catchUps);
  if (lags.length === 0) return undefined;
  const loss = describeLostSlot(step.after, server);
  if (loss) return cite(`${loss}.`, { server, state: 'cells' });

  const servers = lags.map((lag) => lag.server);
  const [count, otherCount] = new Set(lags.map((lag) => countMissed(lag, catchUps)));
  const slots = otherCount === undefined ? `${count} ${position}s` : `${position}s`;
  const predicate =
    servers.length === 1
      ? `is catching up on the ${slots} that it missed`
      : `are catching up on the ${slots} that they missed`;
  const leader = parts.find(({ kind }) => kind === 'elected')?.step.outcome.node ?? null;
  return cite(
    `${describeSubject(servers, leader)} ${predicate}.`,
    getPartEvidence(opening, source),
  );
}

/**
 * If the events of a caption (`parts`) are only about servers catching up on several slots, returns
 * those servers with the slots that they missed. Otherwise returns an empty list.
 */
function listShortLags(
  parts: readonly MilestonePart[],
  catchUps: readonly CatchUp[],
): readonly MissedSlots[] {
  const isPartOf = ({ server, missed }: CatchUp, { kind, step, slot }: MilestonePart): boolean =>
    kind === 'catchUp' && step.outcome.node === server && missed.includes(slot ?? -1);
  const told = catchUps.filter(
    (catchUp) => catchUp.missed.length > 1 && parts.some((part) => isPartOf(catchUp, part)),
  );
  const tellsNothingElse = parts.every((part) => told.some((catchUp) => isPartOf(catchUp, part)));
  return tellsNothingElse ? told.map(({ server, missed }) => ({ server, missing: missed })) : [];
}

/**
 * Returns the start of a sentence about servers that are catching up. If `leader` is given, it
 * first says that this server is elected, because that election has no caption of its own.
 */
function describeSubject(servers: readonly Address[], leader: Address | null): string {
  if (leader === null) return formatServers(servers);
  const election = `${formatAddress(leader)} is elected leader`;
  const isOwnCatchUp = servers.length === 1 && servers[0] === leader;
  return isOwnCatchUp ? `${election} and` : `${election}, and ${formatServers(servers)}`;
}

/**
 * Returns the number of slots that a server has missed, not counting slots that were proposed after
 * it came back.
 */
function countMissed({ server, missing }: MissedSlots, catchUps: readonly CatchUp[]): number {
  const own = catchUps.find(
    (one) => one.server === server && one.missed.includes(missing[0] ?? -1),
  );
  return (own?.missed ?? missing).length;
}
