import { range } from 'd3-array';
import { getLogProgress } from '#engine/snapshot/logMarkers';

/** Parses a list such as "1 to 4 and 6" into its slot numbers. */
export const listSlots = (names) =>
  [...names.matchAll(/(\d+)(?: to (\d+))?/g)].flatMap(([, first, last = first]) =>
    range(Number(first), Number(last) + 1),
  );

export const LOST_SLOT_CLAIM = [
  /^S(\d) cannot catch up: the others have (?:forgotten|cleared) \w+ (\d+)$/,
  ({ snapshot }, server, slot) =>
    snapshot.world.nodes.every(({ address }) => {
      const { firstKept, applied } = getLogProgress(snapshot, address);
      return address === Number(server) ? (applied ?? -1) < Number(slot) : firstKept > Number(slot);
    }),
];
