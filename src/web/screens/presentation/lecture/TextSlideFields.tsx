import { MAX_TEXT_LENGTH, MAX_TITLE_LENGTH } from '#engine/scenario/format/limits';
import type { TextSlide } from '#engine/session/lesson/playlistSlides';

interface TextSlideFieldsProps {
  readonly slide: TextSlide;
  /** The slide's number in the playlist, starting at 1. */
  readonly number: number;
  onChange(slide: TextSlide): void;
}

/**
 * The fields for editing a title or text slide in a playlist. Editing a lesson's title or recap
 * slide detaches it from that lesson.
 */
export function TextSlideFields({ slide, number, onChange }: TextSlideFieldsProps) {
  const { lesson: _lesson, ...own } = slide;
  const headingName = slide.kind === 'title' ? 'Title' : 'Heading';
  return (
    <>
      <p className="playlist-editor-heading">
        <b className="overview-number">{number}</b>
        <input
          dir="auto"
          aria-label={`${headingName} of slide ${number}`}
          placeholder={headingName}
          maxLength={MAX_TITLE_LENGTH}
          value={slide.heading}
          onChange={({ target }) => onChange({ ...own, heading: target.value })}
        />
      </p>
      <textarea
        dir="auto"
        aria-label={`Text of slide ${number}`}
        placeholder="Text. Start a line with “- ” for a list."
        rows={2}
        maxLength={MAX_TEXT_LENGTH}
        value={slide.text}
        onChange={({ target }) => onChange({ ...own, text: target.value })}
      />
    </>
  );
}
