import { formatBallot } from '../../paxos/ballot';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatValue } from '../../paxos/ruleText';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import type { Snapshot } from '../../scenario/run';
import type { OpenedRound } from '../facts/pictures';
import type { BranchRecords } from '../history/branchRecords';
import { getProtocolLabels } from '../snapshot/protocolLabels';

/** The caption after a click on a column: what came of that round, and of its slot since. */
export function describeOpenedRound(
  { slot, lastStep }: OpenedRound,
  snapshot: Snapshot,
  record: BranchRecords,
): PhraseOrString {
  const place = `${getProtocolLabels(snapshot.protocol).position} ${slot}`;
  const { chosen } = getSlotFacts(snapshot.facts, slot);
  const [first] = chosen;
  if (!first) return phrase`No value is chosen in ${place} yet.`;
  const choice = phrase`${formatValue(first.value)} was chosen in ${place}, in ballot ${formatBallot(first.ballot)}`;
  const second = chosen.find(({ value }) => value !== first.value);
  if (second)
    return phrase`${choice}, and so was ${formatValue(second.value)}, in ballot ${formatBallot(second.ballot)}.`;
  const then = record.snapshotAt(lastStep) ?? snapshot;
  const wasChosenLater = getSlotFacts(then.facts, slot).chosen.length === 0;
  return wasChosenLater ? phrase`This round did not finish. Later, ${choice}.` : phrase`${choice}.`;
}
