import { formatValueLabel } from '#engine/narration/facts/valueBadges';
import { formatBallot } from '#protocols/shared/ballot';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import type { LogCellState } from '#protocols/shared/viewModels';
import { formatAddress } from '#simulator/address';
import type { LogCell } from '../types.ts';

/**
 * Returns one sentence that explains a log cell's state, for its tooltip. The sentence says what is
 * chosen only if the log shows that too.
 */
export function explainCell(
  kind: LogCell['kind'],
  cell: LogCellState,
  labels: ProtocolLabels,
): string | undefined {
  const server = formatAddress(cell.server);
  const slot = `${labels.position} ${cell.seq}`;
  const value = formatValueLabel(cell.value ?? '');
  const ballot = formatBallot(cell.ballot);
  const hole = `This is a hole: ${server} knows the decision for a later ${labels.position}, but not for this one`;
  const chosen = `that ${cell.unseen === 'same' ? 'it' : 'another value'} is ${labels.chosen}`;
  const unknown = cell.unseen ? chosen : `the decision for ${slot}`;
  switch (kind) {
    case 'empty':
      return cell.hole ? `${hole}.` : undefined;
    case 'promised':
      return cell.hole
        ? `${hole}, where it has only ${labels.promised} ${ballot}.`
        : `${server} has ${labels.promised} to reject ballots below ${ballot}, and holds no value for ${slot}.`;
    case 'accepted':
      return `${server} has ${labels.accepted} ${value} in ballot ${ballot}, but does not know ${unknown}.`;
    case 'decided':
      return `${server} knows that ${slot} holds ${value}.`;
    case 'applied':
      return `${server} knows that ${slot} holds ${value}, and has ${labels.applied} it in log order.`;
    case 'skipped':
      return `${server} has skipped ${value} in ${slot}, because it had ${labels.applied} that request before.`;
    case 'forgotten':
      return `${server} has ${labels.forgotten} ${slot} to free its memory, and no longer has this entry.`;
    case 'excluded':
    case 'queued':
    case 'proposed':
    case 'chosen':
      return undefined;
  }
}
