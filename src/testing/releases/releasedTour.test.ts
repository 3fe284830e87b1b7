import { describe, expect, test } from 'vitest';
import { digestSnapshot, shortenDigest } from '#engine/scenario/sharing/digests';
import whyPaxos from '../../../fixtures/releases/dafb3ba7/tour.json';
import tenMinutes from '../../../fixtures/releases/ed311fb5/tour.json';
import { openEmbed } from '../../web/screens/presentation/embed/openEmbed.ts';
import { getFullPageHash, getSlidesOption } from '../../web/services/url/embedOptions.ts';
import { openTestPage } from '../web/startup/createPageSession.testkit.ts';

const openLink = (hash: string) =>
  openTestPage(hash.slice(1), { prefersReducedMotion: () => true });

/** A slide's figure, or its point in its run. Wording and drawing may change. */
function describeSlide({ session, state }): string {
  const { slides, at } = session.order.getState();
  expect(state().problem).toBeNull();
  if (!('scenario' in slides[at])) return slides[at].figure ?? 'text';
  return `${state().eventIndex}:${shortenDigest(digestSnapshot(state().snapshot))}`;
}

const describeSlides = (page): string[] =>
  page.session.order.getState().slides.map((_, index) => {
    page.session.lessonPlayer.goToSlide(index);
    return describeSlide(page);
  });

describe.each([tenMinutes, whyPaxos])('$id', (tour) => {
  test('the tour keeps its slides and their numbers', async () => {
    const page = await openLink(`#view=stage&scenario=${tour.id}&slide=1`);
    expect(describeSlides(page)).toEqual(tour.slides);
  });

  test.each(tour.links)('a link opens $slide of the tour', async ({ hash, slide }) => {
    const page = await openLink(hash);
    const { at, slides } = page.session.order.getState();
    expect(`Slide ${at + 1} of ${slides.length}`).toBe(slide);
    expect([describeSlide(page), page.state().toast]).toEqual([tour.slides[at], null]);
  });

  test.each(tour.embeds)('$hash embeds the same slides', async ({ hash, slides }) => {
    const page = await openLink(getFullPageHash(hash));
    expect(await openEmbed(page.session, getSlidesOption(hash))).toBeNull();
    const first = Number(/slides=(\d+)/.exec(hash)?.[1] ?? 1) - 1;
    expect(describeSlide(page)).toBe(tour.slides[first]);
    expect(describeSlides(page)).toEqual(tour.slides.slice(first, first + slides));
  });
});
