import { getSlotFacts } from '#protocols/api/historyVariables';
import { formatBallot } from '#protocols/shared/ballot';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { formatServers, nameNewValue } from '#protocols/shared/ruleText';
import type { ServerStanding } from '../../history/slotTrace.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';
import type { OpenedRound } from '../facts/focus/pictures.ts';
import type { RunSource } from '../facts/recentEvents.ts';
import { findSlotDecision } from '../facts/slots/firstDecisions.ts';
import { toSentence } from './toSentence.ts';

/**
 * The caption after the user clicks a slot in the timeline: whether the clicked round finished, and
 * which value has been chosen in the slot.
 */
export function describeOpenedRound(
  { slot, lastStep }: OpenedRound,
  { snapshot, records, trace, eventIndex }: RunSource,
): PhraseOrString {
  const place = `${getProtocolLabels(snapshot.protocol).position} ${slot}`;
  const { chosen } = getSlotFacts(snapshot.facts, slot);
  const [first] = chosen;
  if (!first) return phrase`No value is chosen in ${place} yet.`;
  const choice = phrase`${nameNewValue(first.value)} was chosen in ${place}, in ballot ${formatBallot(first.ballot)}`;
  const second = chosen.find(({ value }) => value !== first.value);
  if (second)
    return toSentence(
      phrase`${choice}, and so was ${nameNewValue(second.value)}, in ballot ${formatBallot(second.ballot)}`,
    );
  const then = records.snapshotAt(lastStep) ?? snapshot;
  const wasChosenLater = getSlotFacts(then.facts, slot).chosen.length === 0;
  if (wasChosenLater) return phrase`This round did not finish. Later, ${choice}.`;
  const decision = lastStep === eventIndex ? findSlotDecision(trace, slot) : undefined;
  const servers = decision?.after.servers ?? [];
  const absences = [
    ...describeServers(servers, 'down', ({ status }) => status === 'crashed'),
    ...describeServers(servers, 'cut off', ({ status, isCutOff }) => status === 'up' && isCutOff),
  ];
  return absences.length > 0
    ? phrase`${toSentence(choice)} It was decided while ${absences.join(' and ')}.`
    : toSentence(choice);
}

/**
 * Returns a clause about the servers that were in a condition, such as "S3 was down". The clause is
 * in a list, which is empty if no server was in that condition.
 */
function describeServers(
  servers: readonly ServerStanding[],
  condition: string,
  applies: (server: ServerStanding) => boolean,
): readonly string[] {
  const addresses = servers.flatMap((server, index) => (applies(server) ? index + 1 : []));
  if (addresses.length === 0) return [];
  return [`${formatServers(addresses)} ${addresses.length > 1 ? 'were' : 'was'} ${condition}`];
}
