import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { centeredBoxesOverlap } from './geometry.ts';
import { layoutDiscs } from './layoutDiscs.ts';

/** The cluster's share of a laptop, a projector and a phone, in em. */
const SIZES = [
  { width: 31, height: 26 },
  { width: 44, height: 29 },
  { width: 27, height: 19 },
];

test('no disc, line or client overlaps another or leaves the picture', { tags: ['slow'] }, () => {
  for (const size of SIZES)
    for (const servers of range(1, 10))
      for (const clients of range(0, 5)) {
        const layout = layoutDiscs(size, { servers, clients, cardLines: 3 });
        const boxes = [...layout.servers, ...layout.lines, ...layout.clients];
        const name = `${servers} servers and ${clients} clients in ${size.width} em`;
        expect(layout.lines, name).toHaveLength(servers);
        for (const [i, box] of boxes.entries()) {
          const touched = boxes.slice(i + 1).filter((other) => centeredBoxesOverlap(box, other));
          expect(touched, name).toEqual([]);
          expect(Math.min(box.x - box.width / 2, box.y - box.height / 2), name).toBeGreaterThan(
            -0.01,
          );
          expect(box.x + box.width / 2, name).toBeLessThan(layout.bounds.width + 0.01);
          expect(box.y + box.height / 2, name).toBeLessThan(layout.bounds.height + 0.01);
        }
      }
});

test('up to five servers keep the size of their text, also on a phone', () => {
  for (const size of SIZES)
    for (const servers of range(1, 6))
      expect(layoutDiscs(size, { servers, clients: 2, cardLines: 3 }).zoom, `${servers}`).toBe(1);
});
