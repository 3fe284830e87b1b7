import { Download, Link, Presentation, X } from 'lucide-react';
import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import { MAX_TEXT, MAX_TITLE } from '../../scenarios/format/limits';
import { isSamePlace } from '../../store/session/draft';
import { CommandButton } from '../common/CommandButton';
import { Prose } from '../common/Prose';
import type { useDraft } from '../common/useDraft';
import { useWholeSession } from '../common/useSession';
import { saveStory, storyLink } from './taking';

/** The story as a list: its title, what is said, and the ways to take it along. */
export function StoryPanel({ draft }: { readonly draft: ReturnType<typeof useDraft> }) {
  const { story, beat: present, title, summary, head, goTo, deleted, putBack } = draft;
  return (
    <div className="write-story">
      <div className="write-head">
        <h2>Story</h2>
        <CommandButton command="stop-writing" className="button-plain">
          <X size={16} aria-hidden="true" />
        </CommandButton>
      </div>
      <input
        className="write-title"
        aria-label="Title of the story"
        maxLength={MAX_TITLE}
        value={title}
        onChange={({ target }) => head({ title: target.value })}
      />
      <textarea
        className="write-summary"
        aria-label="Summary of the story"
        placeholder="What it shows, in a sentence"
        rows={2}
        maxLength={MAX_TEXT}
        value={summary}
        onChange={({ target }) => head({ summary: target.value })}
      />
      {story.length === 0 && (
        <ol className="write-hint">
          <li>Go to a moment with the arrows below, or make something happen.</li>
          <li>Say above the picture what is seen there.</li>
          <li>Click what your words speak of.</li>
        </ol>
      )}
      <ol className="write-beats" aria-label="Beats of the story">
        {story.map((beat, i) => (
          <li key={`${beat.depth} ${beat.order}`}>
            <button
              type="button"
              aria-label={`Beat ${i + 1}, event ${beat.depth}: ${beat.text || 'no words yet'}`}
              aria-current={isSamePlace(beat, present) ? 'step' : undefined}
              onClick={({ currentTarget }) => {
                goTo(beat);
                // On a phone its picture stands above the list.
                currentTarget.closest('.write')?.scrollTo({ top: 0 });
              }}
            >
              <b>{i + 1}</b>
              <span>{beat.text ? <Prose text={beat.text} /> : <em>no words yet</em>}</span>
            </button>
          </li>
        ))}
      </ol>
      {deleted && (
        <p className="write-deleted" role="status">
          The beat is deleted.
          <button type="button" className="button" onClick={() => putBack(deleted)}>
            Put it back
          </button>
        </p>
      )}
      <DraftStatus />
      <Taking isEmpty={story.every(({ text }) => text === '')} />
    </div>
  );
}

/** Says whether the lesson is saved, and where to find it again. */
function DraftStatus() {
  const { all, openId } = useStore(useWholeSession().drafts.store);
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

/** To the stage, to a file, to a link. */
function Taking({ isEmpty }: { readonly isEmpty: boolean }) {
  const session = useWholeSession();
  const field = useRef<HTMLInputElement>(null);
  const [told, setTold] = useState('');
  const [link, setLink] = useState<string | null>(null);

  async function onLink(): Promise<void> {
    const made = await storyLink(session);
    setLink(made.link);
    setTold(made.told);
    field.current?.select();
  }

  return (
    <div className="write-taking">
      <button
        type="button"
        className="button button-primary"
        title="On the stage, from this moment on"
        disabled={isEmpty}
        onClick={() => session.layout.setState({ view: 'stage' })}
      >
        <Presentation size={16} aria-hidden="true" /> Tell it
      </button>
      <button
        type="button"
        className="button"
        disabled={isEmpty}
        onClick={() => void saveStory(session).then(setTold)}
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
          aria-label="Link to the story"
          readOnly
          value={link}
          onFocus={({ target }) => target.select()}
        />
      )}
      <p role="status">{told}</p>
    </div>
  );
}
