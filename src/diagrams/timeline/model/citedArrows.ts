/* The label of a message that the caption cites gives the fact that the sentence uses. */

import { describeMessage } from '../../../cluster/presenters';
import type { Citation } from '../../../narration/facts/evidence';
import { formatBallot } from '../../../paxos/ballot';
import type { TracedMessage } from '../../../run/history/runTrace';
import { getText, type Label, type TimelineArrow } from '../types';
import type { TimelineSource } from './buildTimelineModel';

export const findCitation = (citations: readonly Citation[], id: number): Citation | undefined =>
  citations.find(({ ids }) => ids.includes(id));

export function markIfCited(
  { trace }: TimelineSource,
  citations: readonly Citation[],
  arrow: TimelineArrow,
): TimelineArrow {
  const citation = findCitation(citations, arrow.id);
  if (!citation) return arrow;
  const traced = trace.messages[arrow.id - 1] as TracedMessage;
  const cited = { ...arrow, isCited: true };
  if (citation.fact === 'higherBallot') return nameHigherBallot(cited, traced);
  return citation.fact === 'noVote' ? nameMissingVote(cited, traced) : cited;
}

/** Whatever else a message says that deposes a leader would suggest a false reason. A rejection has the true one. */
export function nameHigherBallot(arrow: TimelineArrow, { message }: TracedMessage): TimelineArrow {
  const { ballot, higherBallot, category } = describeMessage(message);
  if (category === 'reject') return arrow;
  const reason: Label = [
    { text: formatBallot(higherBallot ?? ballot), kind: 'data' },
    { text: 'is higher', kind: 'term' },
  ];
  return { ...arrow, lines: [getName(arrow), reason] };
}

/** A promise to a leader covers all slots, so the missing vote shows only in the list of the others. */
function nameMissingVote(arrow: TimelineArrow, { message }: TracedMessage): TimelineArrow {
  if (describeMessage(message).reports.length > 0) return arrow;
  const name = getText([getName(arrow)]).replace(/:?$/, ':');
  return { ...arrow, lines: [[{ text: name, kind: 'name' }], [{ text: 'no vote', kind: 'data' }]] };
}

const getName = ({ lines }: TimelineArrow): Label => lines[0]?.slice(0, 1) ?? [];
