// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { renderWithSession } from '../../../page/renderPage.testkit';
import { COURSE_IDS, loadBundled } from '../../../scenario/catalogue.testkit';
import { getSlides } from '../../../session/lesson/slides';
import { SlideThumbnail } from './SlideThumbnail';

// A thumbnail's session lacks the page's parts, and the types cannot tell when a diagram reads one.
test.each(COURSE_IDS)('every slide of %s has a thumbnail', async (id) => {
  const scenario = loadBundled(id);
  const thumbnails = getSlides(scenario).map((slide, index) => (
    <SlideThumbnail key={slide.text} of={{ id, scenario, index }} />
  ));
  const { page } = await renderWithSession(<div>{thumbnails}</div>, {}, []);
  expect(page.querySelectorAll('.slide-diagrams')).toHaveLength(thumbnails.length);
});
