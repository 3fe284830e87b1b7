import type { ReactNode } from 'react';
import { COURSE_LESSONS, findLesson, formatPartTitle } from '#engine/scenario/course/course';
import type { TextSlide } from '#engine/session/lesson/playlistSlides';
import { parseTextBlocks, splitAtSubheadings } from '#lib/textBlocks';
import { RichText } from '../../../components/RichText.tsx';
import './textSlide.css';

interface TextSlideBodyProps {
  readonly slide: TextSlide;
  /** The `target` attribute for the links in the slide's text. */
  readonly target?: '_blank' | undefined;
  /** Extra content to show below the slide's text. */
  readonly children?: ReactNode;
}

/**
 * Renders the content of a title or text slide, on screen, in thumbnails and in the handout.
 * Everything scales with the inherited font size.
 */
export function TextSlideBody({ slide, target, children }: TextSlideBodyProps): ReactNode {
  const lesson = findLesson(slide.lesson);
  const { opening, sections } = splitAtSubheadings(slide.text);
  return (
    <div className="text-slide" data-kind={slide.kind} dir="auto">
      {lesson && slide.kind === 'title' && (
        <p className="text-slide-kicker">
          Lesson {lesson.number} of {COURSE_LESSONS.length} · {formatPartTitle(lesson.part)}
        </p>
      )}
      {slide.heading && <h2>{slide.heading}</h2>}
      <TextBlocks text={opening} target={target} />
      {sections.length > 0 && (
        <div className="text-slide-columns">
          {[...sections.entries()].map(([i, { heading, text }]) => (
            <section key={i}>
              <h3>{heading}</h3>
              <TextBlocks text={text} target={target} />
            </section>
          ))}
        </div>
      )}
      {children}
    </div>
  );
}

interface TextProps extends Pick<TextSlideBodyProps, 'target'> {
  readonly text: string;
}

function TextBlocks({ text, target }: TextProps): ReactNode {
  return [...parseTextBlocks(text).entries()].map(([i, { kind, items, start }]) => {
    const List = kind === 'numbers' ? 'ol' : 'ul';
    return kind === 'paragraph' ? (
      <p key={i}>
        <LinkedText text={items.join(' ')} target={target} />
      </p>
    ) : (
      <List key={i} start={start}>
        {[...items.entries()].map(([j, item]) => (
          <li key={j} data-ends-with-code={item.endsWith('`') || undefined}>
            <LinkedText text={item} target={target} />
          </li>
        ))}
      </List>
    );
  });
}

/**
 * Matches a Markdown link to a scenario, such as `[text](#scenario=id)`. Slide text is untrusted,
 * so no other links are recognized.
 */
const SCENARIO_LINK = /\[([^[\]]+)\]\(#scenario=([\w/-]+)\)/;

function LinkedText({ text, target }: TextProps): ReactNode {
  const parts = text.split(SCENARIO_LINK);
  return [...parts.entries()].map(([i, part]) => {
    if (i % 3 === 0) return part && <RichText key={i} text={part} isAboutRun={false} />;
    return (
      i % 3 === 1 && (
        <a key={i} href={`#view=stage&scenario=${parts[i + 1]}`} target={target}>
          <RichText text={part} isAboutRun={false} />
        </a>
      )
    );
  });
}
