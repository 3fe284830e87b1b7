import type { Point } from '../../../lib/geometry';
import type { ClusterModel } from '../types';
import { type CenteredBox, interpolate, pathCrossesBox } from './geometry';

/** How far the line reaches past the ring of servers, as a fraction of its length. */
const OVERHANG = 0.2;

/**
 * One line that can stand for all cut links. Null unless they split the ring into two sides of at
 * least two neighbouring servers each, and the line crosses no card. In a narrow ring it has a step.
 * @param boxes the servers' cards, in the order of the model
 */
export function getPartitionLine(
  { servers, cuts }: Pick<ClusterModel, 'servers' | 'cuts'>,
  boxes: readonly CenteredBox[],
): readonly Point[] | null {
  const first = servers[0]?.id;
  const far = new Set(cuts.filter(({ from }) => from === first).map(({ to }) => to));
  const nearCount = servers.length - far.size;
  const isSplit =
    cuts.length === 2 * far.size * nearCount &&
    cuts.every(({ from, to }) => far.has(from) !== far.has(to));
  if (!isSplit || Math.min(far.size, nearCount) < 2) return null;

  const sides = servers.map(({ id }) => far.has(id));
  const [a, b, ...more] = boxes.flatMap((box, i) => {
    const next = (i + 1) % boxes.length;
    return sides[i] === sides[next] ? [] : [interpolate(box, boxes[next] as CenteredBox, 0.5)];
  });
  if (!a || !b || more.length > 0) return null;
  const straight = [interpolate(a, b, -OVERHANG), interpolate(a, b, 1 + OVERHANG)];
  const { x: middle, width } = boxes[0] as CenteredBox;
  const toEdge = ({ x, y }: Point) => ({ x: middle + Math.sign(x - middle) * 1.3 * width, y });
  const stepped = [toEdge(a), { ...a, x: middle }, { ...b, x: middle }, toEdge(b)];
  return (
    [straight, stepped].find((line) => !boxes.some((box) => pathCrossesBox(line, box))) ?? null
  );
}
