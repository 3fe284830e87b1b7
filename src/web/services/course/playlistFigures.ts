import { COURSE_LESSONS, listTexts } from '#engine/scenario/course/course';
import { TOUR } from '#engine/scenario/course/tour';
import type { FigureName, SlideText } from '#engine/scenario/course/types';
import type { TextEntry } from '#engine/scenario/format/playlist';
import type { TextSlide } from '#engine/session/lesson/playlistSlides';
import { digestToHex, EMPTY_DIGEST, updateDigest } from '#lib/digest';

/**
 * Identifies the built-in figure of a text slide in an older playlist, which has no `figure` key.
 * Each key is the digest of a slide's heading and text.
 */
const FIGURES_BY_WORDING: ReadonlyMap<string, FigureName> = new Map([
  ['5e36c72ab6b82c78', 'replicas'],
  ['cebfe27d1c10cf39', 'last-seat'],
  ['1e8952949e3c6c3b', 'proof-chosen'],
  ['74dd4549c3df343f', 'proof-induction'],
  ['b378fc1bb0d91155', 'proof-not-chosen'],
  ['cc4cfb36c2f92d15', 'proof-argument'],
  ['73d4c5adf3fab3e9', 'veto'],
  ['2f1ed47a82987b1e', 'yes-votes'],
  ['f667f805a825269b', 'blocked'],
  ['8596770a2370f9e3', 'raft-log'],
  ['80eb3c0716f32450', 'raft-election'],
  ['ec0cbb328a02ead6', 'snapshot'],
  ['d8d141a17c1d6aef', 'state-transfer'],
]);

/** The text slides and figures of the tour, and of every version of a lesson. */
export const listBundledTexts = (): readonly SlideText[] =>
  [TOUR, ...COURSE_LESSONS.flatMap(({ versions }) => versions)].flatMap(listTexts);

/**
 * Converts a playlist's text entry to a slide. If it has a figure, its value colours and animation
 * steps are copied from the built-in slide with that figure.
 */
export function toTextSlide({ heading = '', text, figure: named }: TextEntry): TextSlide {
  const wording = digestToHex(updateDigest(EMPTY_DIGEST, `${heading}\n${text}`));
  const figure = named ?? FIGURES_BY_WORDING.get(wording);
  const slide: TextSlide = { kind: 'text', heading, text };
  if (!figure) return slide;
  const { values, steps } = listBundledTexts().findLast((one) => one.figure === figure) ?? {};
  return { ...slide, figure, ...(values && { values }), ...(steps && { steps }) };
}
