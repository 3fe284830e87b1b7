import { Download, Link, Presentation, X } from 'lucide-react';
import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import { CommandButton } from '../../page/components/CommandButton';
import { RichText } from '../../page/components/RichText';
import type { useLessonDraft } from '../../page/hooks/useLessonDraft';
import { usePageSession } from '../../page/hooks/useSession';
import { MAX_TEXT_LENGTH, MAX_TITLE_LENGTH } from '../../scenario/format/limits';
import { isSameSlidePosition } from '../../session/lessonDraft';
import { copyLessonLink, downloadLesson } from './shareLesson';

/** The lesson's title, summary and slide list, with buttons to present, save and share it. */
export function LessonOutline({ draft }: { readonly draft: ReturnType<typeof useLessonDraft> }) {
  const { lesson, beat: currentSlide, title, summary, setHeading, goTo, deleted, restore } = draft;
  return (
    <div className="write-story">
      <div className="write-head">
        <h2>Lesson</h2>
        <CommandButton command="stop-writing" className="button-plain">
          <X size={16} aria-hidden="true" />
        </CommandButton>
      </div>
      <input
        className="write-title"
        aria-label="Title of the lesson"
        maxLength={MAX_TITLE_LENGTH}
        value={title}
        onChange={({ target }) => setHeading({ title: target.value })}
      />
      <textarea
        className="write-summary"
        aria-label="Summary of the lesson"
        placeholder="What it shows, in a sentence"
        rows={2}
        maxLength={MAX_TEXT_LENGTH}
        value={summary}
        onChange={({ target }) => setHeading({ summary: target.value })}
      />
      {lesson.length === 0 && (
        <ol className="write-hint">
          <li>Go to a moment with the arrows below, or make something happen.</li>
          <li>Say above the picture what is seen there.</li>
          <li>Click what your words speak of.</li>
        </ol>
      )}
      <ol className="write-beats" aria-label="Slides of the lesson">
        {lesson.map((slide, i) => (
          <li key={`${slide.eventIndex} ${slide.order}`}>
            <button
              type="button"
              aria-label={`Slide ${i + 1}, event ${slide.eventIndex}: ${slide.text || 'no words yet'}`}
              aria-current={isSameSlidePosition(slide, currentSlide) ? 'step' : undefined}
              onClick={({ currentTarget }) => {
                goTo(slide);
                // On a phone, the slide is above the list.
                currentTarget.closest('.write')?.scrollTo({ top: 0 });
              }}
            >
              <b>{i + 1}</b>
              <span>{slide.text ? <RichText text={slide.text} /> : <em>no words yet</em>}</span>
            </button>
          </li>
        ))}
      </ol>
      {deleted && (
        <p className="write-deleted" role="status">
          The slide is deleted.
          <button type="button" className="button" onClick={() => restore(deleted)}>
            Put it back
          </button>
        </p>
      )}
      <DraftStatus />
      <LessonShareActions isEmpty={lesson.every(({ text }) => text === '')} />
    </div>
  );
}

/** Shows whether the lesson is saved, and where to find it again. */
function DraftStatus() {
  const { all, openId } = useStore(usePageSession().drafts.store);
  const draft = all.find(({ id }) => id === openId);
  if (!draft) return null;
  return (
    <p className="write-saved">
      {draft.isSaved
        ? 'Saved in this browser, under “Your drafts”.'
        : 'Not saved in this browser. Use Save file.'}
    </p>
  );
}

function LessonShareActions({ isEmpty }: { readonly isEmpty: boolean }) {
  const session = usePageSession();
  const field = useRef<HTMLInputElement>(null);
  const [status, setStatus] = useState('');
  const [link, setLink] = useState<string | null>(null);

  async function onLink(): Promise<void> {
    const result = await copyLessonLink(session);
    setLink(result.link);
    setStatus(result.status);
    field.current?.select();
  }

  return (
    <div className="write-taking">
      <button
        type="button"
        className="button button-primary"
        title="In the presentation, from this moment on"
        disabled={isEmpty}
        onClick={() => session.layout.setState({ view: 'stage' })}
      >
        <Presentation size={16} aria-hidden="true" /> Tell it
      </button>
      <button
        type="button"
        className="button"
        disabled={isEmpty}
        onClick={() => void downloadLesson(session).then(setStatus)}
      >
        <Download size={16} aria-hidden="true" /> Save file
      </button>
      <button type="button" className="button" disabled={isEmpty} onClick={() => void onLink()}>
        <Link size={16} aria-hidden="true" /> Copy link
      </button>
      {link && (
        <input
          ref={field}
          className="write-link mono"
          aria-label="Link to the lesson"
          readOnly
          value={link}
          onFocus={({ target }) => target.select()}
        />
      )}
      <p role="status">{status}</p>
    </div>
  );
}
