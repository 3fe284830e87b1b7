// @vitest-environment happy-dom

import { expect, test } from 'vitest';
import { getSlides } from '#engine/history/slides';
import { COURSE_IDS, loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { renderWithSession } from '../../../../testing/web/services/renderPage.testkit.tsx';
import { SlideThumbnail } from './SlideThumbnail.tsx';

/** This run has all four diagrams, so every sample includes it. */
const FULLEST_ID = 'course/10-takeover';

// A thumbnail's session lacks the page's parts, and the types cannot tell when a diagram reads one.
async function checkThumbnails(id: string): Promise<void> {
  const scenario = loadBundled(id);
  const thumbnails = getSlides(scenario).map((slide, index) => (
    <SlideThumbnail key={slide.text} of={{ id, scenario, index }} />
  ));
  const { page } = await renderWithSession(<div>{thumbnails}</div>, {}, []);
  expect(page.querySelectorAll('.slide-diagrams')).toHaveLength(thumbnails.length);
}

for (const id of new Set([FULLEST_ID, ...sampleCases(COURSE_IDS)]))
  test(`every slide of ${id} has a thumbnail`, () => checkThumbnails(id));
