import { sum } from 'd3-array';
import type { ComparedMetric, Pair } from '../report.ts';
import type { PlaybackDriver } from './playbackDriver.ts';

const FRAMES_PER_SAMPLE = 6;
/** Multiples of this fraction spread evenly over a range, with long jumps between neighbors. */
const GOLDEN_FRACTION = 0.618034;

/**
 * Takes the same actions on both pages in turns, in the second half of a run of `length` events.
 * Costs are means in CPU milliseconds. The first sample of each action is a warm-up.
 */
export async function comparePlayback(
  pages: Pair<PlaybackDriver>,
  length: number,
  samples: number,
): Promise<ComparedMetric[]> {
  const [own, other] = pages;
  const middle = Math.floor(length / 2);
  const positionOf = (i: number) => middle + Math.floor(middle * (((i + 1) * GOLDEN_FRACTION) % 1));
  const onBoth = async (act: (page: PlaybackDriver) => Promise<number>): Promise<Pair<number>> => [
    await act(own),
    await act(other),
  ];

  async function average(count: number, sample: (i: number) => Promise<Pair<number>>) {
    const pairs: Pair<number>[] = [];
    for (let i = 0; i <= count; i++) pairs.push(await sample(i));
    const mean = (side: 0 | 1) => sum(pairs.slice(1), (pair) => pair[side]) / count;
    return [mean(0), mean(1)] as const;
  }

  /** The sandbox's Step skips invisible events, so the other page first skips them unmeasured. */
  async function step(): Promise<Pair<number>> {
    const ownCost = await own.click('Step');
    const reached = await own.getEventIndex();
    if ((await other.getEventIndex()) !== reached - 1) await other.seek(reached - 1);
    const otherCost = await other.click('Step');
    if ((await other.getEventIndex()) !== reached)
      throw new Error(`The other build did not step to event ${reached}.`);
    return [ownCost, otherCost];
  }

  const seekTo = (eventIndex: number) => onBoth((page) => page.seek(eventIndex));
  async function restAt(eventIndex: number): Promise<void> {
    await seekTo(eventIndex);
    for (const page of pages) await page.rest();
  }

  /** The page draws differently while the mouse button is down, which it is during a click too. */
  const moveSlider = (action: 'clickSlider' | 'dragSlider'): Promise<Pair<number>> =>
    own.whileDragging(() =>
      other.whileDragging(() =>
        average(samples, (i) => onBoth((page) => page[action](positionOf(i)))),
      ),
    );

  const clickedSeek = await moveSlider('clickSlider');
  const draggedSeek = await moveSlider('dragSlider');
  await restAt(middle);
  const elements = await onBoth((page) => page.countElements());
  const clickedStep = await average(samples, step);

  await restAt(middle);
  await onBoth((page) => page.click('Play'));
  const frame = await average(samples * FRAMES_PER_SAMPLE, () =>
    onBoth((page) => page.renderFrame()),
  );
  await onBoth((page) => page.click('Pause'));
  const played = await onBoth(async (page) => (await page.getEventIndex()) - middle);

  await restAt(middle);
  const pointerMove = await average(samples * FRAMES_PER_SAMPLE, (i) =>
    onBoth((page) => page.pointAtTimeline((i / 60) % 1, 0.55 + 0.3 * Math.sin(i / 7))),
  );

  return [
    { what: 'clicked step, ms', values: clickedStep },
    { what: 'clicked seek, ms', values: clickedSeek },
    { what: 'dragged seek, ms', values: draggedSeek },
    { what: 'frame at default speed, ms', values: frame },
    { what: 'pointer move over the timeline, ms', values: pointerMove },
    // The sandbox shortens waits with no message in flight, which would show as a difference here.
    { what: 'events in those frames', values: played },
    { what: 'elements', values: elements },
    {
      what: 'heap growth per event, bytes',
      values: [own.retainedBytes / length, other.retainedBytes / length],
    },
  ];
}
