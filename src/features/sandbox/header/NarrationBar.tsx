import { useSession } from '../../../page/hooks/useSession';

/**
 * Longer text uses a smaller font, so that three lines fit in the height of two. The limit is lower
 * on laptops, where the controls leave less width.
 */
const LONG_TEXT_LENGTH = 100;
const LONG_TEXT_LENGTH_LAPTOP = 74;

/** One sentence on what just happened and why. Also announced to screen readers. */
export function NarrationBar() {
  const headline = useSession((state) => state.narration?.headline ?? null);
  const summary = useSession((state) => state.scenario.summary ?? state.scenario.title);
  // Not announced during playback, where each event would interrupt the last, nor at the start of a
  // slide, where the caption is announced instead.
  const silent = useSession(
    ({ playing, lesson }) => playing || (lesson.stepping === 'beats' && lesson.isAtSlideStart),
  );
  const text = headline ?? summary;
  return (
    <p
      className="narration"
      role="status"
      aria-live={silent ? 'off' : 'polite'}
      title={text}
      data-long={
        text.length > LONG_TEXT_LENGTH
          ? 'always'
          : text.length > LONG_TEXT_LENGTH_LAPTOP || undefined
      }
    >
      {text}
    </p>
  );
}
