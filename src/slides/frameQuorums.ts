import { groups } from 'd3-array';
import { formatList } from '../paxos/ruleText';
import type { SlideHighlight } from '../session/queries/slideHighlight';
import { type Address, formatAddress } from '../sim/address';
import type { TimelineModel, TimelineQuorum } from '../ui/diagrams/timeline/model';

/** Adds a frame to a timeline with marks for each quorum that the slide points at. */
export function frameQuorums(
  model: TimelineModel,
  highlight: SlideHighlight | null,
): TimelineModel {
  const quorums = (highlight?.quorums ?? []).flatMap((servers) => findQuorum(model, servers) ?? []);
  return quorums.length > 0 ? { ...model, quorums } : model;
}

/** The latest promise or vote that all these servers have made in one ballot. */
function findQuorum({ notes }: TimelineModel, servers: readonly Address[]): TimelineQuorum | null {
  const marks = notes.filter(({ mark, lane }) => mark && servers.includes(lane));
  const shared = groups(marks, ({ mark, ballot }) => `${mark?.state} ${ballot}`)
    .map(([, alike]) => alike)
    .findLast((alike) => servers.every((server) => alike.some(({ lane }) => lane === server)));
  const state = shared?.[0]?.mark?.state;
  if (!shared || !state) return null;
  return {
    label: formatList(servers.map(formatAddress)),
    state,
    steps: shared.map(({ at }) => at.step),
  };
}
