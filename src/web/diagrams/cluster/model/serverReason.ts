import { formatValueLabel } from '#engine/narration/facts/valueBadges';
import { formatBallot } from '#protocols/shared/ballot';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import { formatList } from '#protocols/shared/ruleText';
import type { ServerView } from '#protocols/shared/viewModels';
import { formatAddress } from '#simulator/address';

/**
 * Returns one sentence that describes a server's state in a slot, for its tooltip. The sentence
 * includes facts that a small card leaves out.
 */
export function explainServer(view: ServerView, labels: ProtocolLabels): string {
  const name = formatAddress(view.address);
  if (view.gone === 'lost') return `${name} has lost its disk, and all that it held.`;
  const facts = [...listActivities(view), ...listHoldings(view, labels)];
  const slot = `${labels.position} ${view.slot}`;
  return `In ${slot}, ${name} ${facts.length > 0 ? formatList(facts) : 'holds nothing yet'}.`;
}

function listActivities({ status, leadership, activity }: ServerView): readonly string[] {
  if (status === 'crashed') return ['has crashed'];
  const facts = leadership?.active ? [`leads with ${formatBallot(leadership.own)}`] : [];
  if (!('replies' in activity)) return facts;
  const { replies, needed, phase } = activity;
  return [
    ...facts,
    `has heard ${replies.length} of the ${needed} ${phase === 1 ? 'promises' : 'votes'} it needs`,
  ];
}

function listHoldings(view: ServerView, labels: ProtocolLabels): readonly string[] {
  const { gone, decided, accepted, promised } = view;
  if (gone) return [`has ${labels.forgotten} the value to free its memory`];
  if (decided !== null) return [`knows that the value is ${formatValueLabel(decided)}`];
  const facts: string[] = [];
  if (promised)
    facts.push(`has ${labels.promised} to reject ballots below ${formatBallot(promised)}`);
  if (accepted) {
    const value = formatValueLabel(accepted.value);
    facts.push(`has ${labels.accepted} ${value} in ballot ${formatBallot(accepted.ballot)}`);
  }
  return facts;
}
