import { ArrowDown, ArrowUp, Plus, Trash2 } from 'lucide-react';
import { type KeyboardEvent, useState } from 'react';
import type { DraftPosition } from '#engine/history/captionedBranch';
import { isSameSlidePosition } from '#engine/history/lessonDraft';
import { MAX_TEXT_LENGTH } from '#engine/scenario/format/limits';
import { getStopKeys, withStopKeys } from '#engine/session/drafts/draftDrawing';
import { hasQuorumHighlight, toggleQuorumHighlight } from '#engine/session/views/editHighlights';
import type { useLessonDraft } from '../../hooks/useLessonDraft.ts';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { ClusterPanel } from '../../panels/cluster/ClusterPanel.tsx';
import { KeyValuePanel } from '../../panels/key-value/KeyValuePanel.tsx';
import { getCaptionSizeClass } from '../../services/captionSizing.ts';
import { type DraftDisplay, useDraftDisplay } from '../../slides/useDraftDisplay.ts';
import { DrawingMenus } from './DrawingMenus.tsx';
import { EventLine } from './EventLine.tsx';
import { SlideExtrasEditor } from './SlideExtrasEditor.tsx';
import { DiagramSelect, SlidePreview, TimelinePreview } from './SlidePreview.tsx';
import { useCaptionFocus } from './useCaptionFocus.ts';
import '../../slides/presentation.css';

interface SlideEditorProps {
  readonly draft: ReturnType<typeof useLessonDraft>;
  /**
   * Whether a click on a diagram acts on the cluster, such as by dropping a message, instead of
   * highlighting the item on the slide.
   */
  readonly isActing: boolean;
  setActing(isActing: boolean): void;
}

/**
 * The editor for the slide at the current playback position. The author types the caption where it
 * will appear, and clicks items in the diagrams to highlight them.
 */
export function SlideEditor({ draft, isActing, setActing }: SlideEditorProps) {
  const { slide, write, writeQuestion } = draft;
  const [previewed, setPreviewed] = useState<DraftPosition | null>(null);
  const question = draft.questions.find((one) => previewed && isSameSlidePosition(one, previewed));
  if (previewed && !question) setPreviewed(null);
  const preview = useDraftDisplay(draft, question);
  const text = question?.question ?? slide.text;
  const { playback, store } = usePageSession();
  const hasClients = useSession(({ scenario }) => scenario.cluster.clerks > 0);
  const caption = useCaptionFocus();

  /**
   * Lets PageDown and PageUp step through the run's events while the focus stays in the caption
   * field.
   */
  function onKeyDown(event: KeyboardEvent): void {
    if (event.key === 'PageDown') playback.stepToChange();
    else if (event.key === 'PageUp') playback.stepBackToChange();
    else return;
    event.preventDefault();
  }

  return (
    <div className="editor-slide presentation">
      <EventLine />
      <textarea
        ref={caption}
        className="presentation-caption editor-caption"
        data-large-text
        aria-label={question ? 'Text of the question' : 'Caption'}
        placeholder={question ? 'Type the question' : 'Type a caption for this event'}
        rows={2}
        maxLength={MAX_TEXT_LENGTH}
        data-length={getCaptionSizeClass([text])}
        value={text}
        onChange={({ target: { value } }) =>
          question
            ? writeQuestion({ ...question, question: value })
            : write({ ...slide, text: value })
        }
        onFocus={() => store.getState().playing && playback.pause()}
        onKeyDown={onKeyDown}
        title="**Double asterisks** make text bold. PageDown goes to the next event."
      />
      <div className="editor-tools">
        {/* biome-ignore lint/a11y/useSemanticElements: a group of buttons, not a form fieldset */}
        <div role="group" aria-label="Click mode">
          <button
            type="button"
            className="button"
            aria-pressed={!isActing}
            onClick={() => setActing(false)}
          >
            Highlight
          </button>
          <button
            type="button"
            className="button"
            aria-pressed={isActing}
            onClick={() => {
              setActing(true);
              setPreviewed(null);
            }}
          >
            Act on cluster
          </button>
        </div>
        <div className="editor-drawing">
          <DiagramSelect draft={draft} preview={preview} onChange={() => setActing(false)} />
          <DrawingMenus
            preview={preview}
            onChange={(stops) => {
              draft.writeStop(...stops);
              setActing(false);
            }}
          />
        </div>
        <SlideTools draft={draft} />
      </div>
      {isActing ? (
        <div className="editor-panels">
          <ClusterPanel />
          <TimelinePreview draft={draft} preview={preview} />
          {hasClients && <KeyValuePanel />}
        </div>
      ) : (
        <SlidePreview draft={draft} preview={preview} />
      )}
      <SlideExtrasEditor
        draft={draft}
        previewed={question}
        onPreview={(wanted) => {
          setPreviewed(wanted);
          setActing(false);
        }}
      >
        <QuorumButton draft={draft} preview={preview} />
      </SlideExtrasEditor>
    </div>
  );
}

/**
 * The *Outline quorum* button, which draws one outline around the slide's highlighted servers so
 * that a majority is easy to see.
 */
function QuorumButton({
  draft: { stops, writeStop },
  preview: { stop },
}: {
  readonly draft: ReturnType<typeof useLessonDraft>;
  readonly preview: DraftDisplay;
}) {
  const { point } = getStopKeys(stops, stop);
  const isOutlined = hasQuorumHighlight(point);
  if (!isOutlined && point.filter((one) => 'server' in one).length < 2) return null;
  return (
    <button
      type="button"
      className="button"
      aria-pressed={isOutlined}
      onClick={() => writeStop(withStopKeys(stops, stop, { point: toggleQuorumHighlight(point) }))}
    >
      Outline quorum
    </button>
  );
}

function SlideTools({ draft }: { readonly draft: ReturnType<typeof useLessonDraft> }) {
  const { slide, lesson, add, erase, move } = draft;
  const isSaved = lesson.includes(slide);
  return (
    <div>
      <button
        type="button"
        className="button"
        aria-label="Earlier"
        title="Move this slide earlier"
        disabled={!isSaved}
        onClick={() => move(slide, -1)}
      >
        <ArrowUp size={16} aria-hidden="true" />
      </button>
      <button
        type="button"
        className="button"
        aria-label="Later"
        title="Move this slide later"
        disabled={!isSaved}
        onClick={() => move(slide, 1)}
      >
        <ArrowDown size={16} aria-hidden="true" />
      </button>
      <button
        type="button"
        className="button"
        aria-label="Add slide"
        title="Add another slide at this event"
        disabled={!isSaved}
        onClick={add}
      >
        <Plus size={16} aria-hidden="true" />
      </button>
      <button
        type="button"
        className="button"
        aria-label="Delete slide"
        title="Delete this slide and its questions"
        disabled={!isSaved}
        onClick={() => erase(slide)}
      >
        <Trash2 size={16} aria-hidden="true" />
      </button>
    </div>
  );
}
