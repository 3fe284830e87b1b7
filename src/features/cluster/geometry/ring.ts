import type { Point } from '../../../lib/geometry';

/**
 * Positions for `count` servers on a ring, stretched to fill the square from -1 to 1. They run
 * counterclockwise from the top, as in the presentation. Two servers sit side by side and four in
 * the corners, which leaves the most room on a wide canvas.
 */
export function getRingPositions(count: number): readonly Point[] {
  if (count === 1) return [{ x: 0, y: 0 }];
  const startAngle = START_ANGLE_DEGREES[count] ?? -90;
  const onCircle = Array.from({ length: count }, (_, i) => {
    const angle = ((startAngle - (360 * i) / count) * Math.PI) / 180;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
  const fillX = createNormalizer(onCircle.map(({ x }) => x));
  const fillY = createNormalizer(onCircle.map(({ y }) => y));
  return onCircle.map(({ x, y }, i) => ({ x: fillX(x), y: Y_OVERRIDES[count]?.[i] ?? fillY(y) }));
}

/** On a true circle of nine, the third card on each side has too little vertical room. */
const Y_OVERRIDES: Readonly<Record<number, readonly number[]>> = {
  9: [-1, -0.83, -0.16, 0.5, 1, 1, 0.5, -0.16, -0.83],
};

const START_ANGLE_DEGREES: Readonly<Record<number, number>> = { 2: 180, 4: -135 };

function createNormalizer(values: readonly number[]): (value: number) => number {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  return (value) => (high - low < 1e-9 ? 0 : ((value - low) / (high - low)) * 2 - 1);
}
