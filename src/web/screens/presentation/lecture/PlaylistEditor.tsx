import { ArrowDown, ArrowUp, Plus, Redo2, Undo2, X } from 'lucide-react';
import {
  type DragEvent,
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  useRef,
  useState,
} from 'react';
import { flushSync } from 'react-dom';
import { MAX_TEXT_LENGTH, MAX_TITLE_LENGTH } from '#engine/scenario/format/limits';
import { decodePlaylist, MAX_PLAYLIST_SLIDES } from '#engine/scenario/format/playlist';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide, startsNewRun, type TextSlide } from '#engine/session/lesson/playlistSlides';
import { usePageSession } from '../../../hooks/useSession.ts';
import { normalizeKeyPress } from '../../../services/commands/command.ts';
import { updatePlaylist } from '../../../services/course/playlistEditing.ts';
import { serializePlaylist } from '../../../services/course/playlists.ts';
import { SlideText, SlideThumbnail } from '../deck/SlideThumbnail.tsx';
import { LessonSlidePicker } from './LessonSlidePicker.tsx';
import { PlaylistSelectionBar } from './PlaylistSelectionBar.tsx';
import {
  getPlaylistBeforeEdit,
  getPlaylistBeforeUndo,
  moveSlides,
  recordEdit,
  recordPlaylistUndo,
  removeSlides,
  type Slides,
} from './playlistEdits.ts';
import { SharePlaylistButtons } from './SharePlaylistButtons.tsx';
import { SlidePositionSelect } from './SlidePositionSelect.tsx';
import { getSpeakerNotes } from './slideExtras.ts';
import { TextSlideFields } from './TextSlideFields.tsx';

const UNTITLED = 'Untitled playlist';

/**
 * Returns the typed playlist title, or a default while the field is blank, because a playlist must
 * have a title.
 */
const toTitle = (typed: string): string => (typed.trim() ? typed : UNTITLED);

/**
 * Edits a playlist: the order of its slides, their speaker notes, its title and text slides, and
 * slides added from other lessons.
 */
export function PlaylistEditor({ playlist }: { readonly playlist: LoadedPlaylist }) {
  const session = usePageSession();
  const list = useRef<HTMLOListElement>(null);
  /** The indexes of the selected slides, in ascending order. */
  const [selected, setSelected] = useState<readonly number[]>([]);
  /**
   * The index of the slide that was clicked last, from which a Shift-click extends the selection.
   */
  const anchor = useRef<number>(null);
  const dragged = useRef<readonly number[]>(null);
  const [dropBefore, setDropBefore] = useState<number | null>(null);
  const [insertBefore, setInsertBefore] = useState<number | null>(null);
  const [refusal, setRefusal] = useState<string | null>(null);
  const { title, slides } = playlist;
  const [typedTitle, setTypedTitle] = useState(title);
  const { length } = slides;
  const insertAt = Math.min(insertBefore ?? length, length);
  const [undone, redone] = [getPlaylistBeforeEdit(playlist), getPlaylistBeforeUndo(playlist)];
  const getRow = (at = -1) => list.current?.children[at];

  /**
   * Replaces the playlist and the selection. It renders synchronously, so that the caller can then
   * scroll to or focus a row.
   */
  function show(next: LoadedPlaylist, selection: readonly number[] = []): void {
    flushSync(() => {
      updatePlaylist(session, next);
      setSelected(selection);
    });
    anchor.current = null;
    // The button that was pressed may now be disabled or gone, and the keys should go on working.
    const focused = document.activeElement;
    if (!focused?.closest('dialog') || focused.matches(':disabled')) list.current?.focus();
  }

  function edit(next: Slides, selection?: readonly number[]): void {
    if (next.length === length && next.every((slide, at) => slide === slides[at])) return;
    show(recordEdit(playlist, { slides: next }), selection);
  }

  function type(change: Partial<LoadedPlaylist>, field: string): void {
    updatePlaylist(session, recordEdit(playlist, change, field));
  }

  function typeTitle(typed: string): void {
    setTypedTitle(typed);
    type({ title: toTitle(typed) }, 'title');
  }

  function undo(): void {
    if (!undone) return;
    recordPlaylistUndo(playlist, undone);
    show(undone);
  }

  const redo = () => redone && show(redone);

  function select(indexes: readonly number[]): void {
    setSelected(indexes);
    getRow(indexes[0])?.scrollIntoView();
  }

  function toggle(at: number, { shiftKey }: MouseEvent): void {
    const from = shiftKey ? (anchor.current ?? at) : at;
    const isInRange = (i: number) => Math.min(from, at) <= i && i <= Math.max(from, at);
    const isOn = !selected.includes(at);
    setSelected([...slides.keys()].filter((i) => (isInRange(i) ? isOn : selected.includes(i))));
    anchor.current = at;
  }

  function move(indexes: readonly number[], before: number): void {
    const moved = moveSlides(slides, indexes, before);
    edit(moved.slides, moved.indexes);
    getRow(moved.indexes[0])?.scrollIntoView({ block: 'nearest' });
  }

  /**
   * Moves a slide up or down by one position. The focus follows the slide, so that pressing the
   * button again moves it further.
   */
  function moveByOne(at: number, by: -1 | 1): void {
    move([at], by < 0 ? at - 1 : at + 2);
    getRow(at + by)
      ?.querySelectorAll<HTMLElement>('.playlist-editor-actions button')
      [by < 0 ? 0 : 1]?.focus();
  }

  function remove(indexes: readonly number[]): void {
    if (indexes.length < length) edit(removeSlides(slides, indexes));
  }

  function onDragOver(event: DragEvent, at: number): void {
    if (!dragged.current) return;
    event.preventDefault();
    const { top, height } = event.currentTarget.getBoundingClientRect();
    setDropBefore(event.clientY < top + height / 2 ? at : at + 1);
  }

  function onDrop(event: DragEvent): void {
    if (!dragged.current || dropBefore === null) return;
    event.preventDefault();
    move(dragged.current, dropBefore);
  }

  function onKeyDown(event: KeyboardEvent): void {
    // Text fields have their own Delete and Undo.
    if ((event.target as Element).matches('textarea, input:not([type="checkbox"])')) return;
    const key = normalizeKeyPress(event);
    if (key === 'Delete' || key === 'Backspace') remove(selected);
    else if (key === 'Ctrl+y' || key === 'Ctrl+Shift+z') redo();
    else if (key === 'Ctrl+z') undo();
    else return;
    event.preventDefault();
  }

  function add(added: Slides): void {
    const next = slides.toSpliced(insertAt, 0, ...added);
    const reason = findSizeProblem({ title, slides: next });
    setRefusal(reason);
    if (reason) return;
    if (insertAt < length) setInsertBefore(insertAt + added.length);
    edit(next);
    getRow(insertAt)?.scrollIntoView({ block: 'nearest' });
  }

  function addText(kind: TextSlide['kind']): void {
    add([{ kind, heading: '', text: '' }]);
    getRow(insertAt)?.querySelector<HTMLElement>('.playlist-editor-heading input')?.focus();
  }

  if (length > MAX_PLAYLIST_SLIDES) return <p role="alert">{findSizeProblem(playlist)}</p>;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: shortcuts for the buttons inside
    <div className="playlist-editor" onKeyDown={onKeyDown}>
      <section className="playlist-editor-list" aria-label="Playlist">
        <div className="playlist-editor-head">
          <input
            aria-label="Playlist title"
            maxLength={MAX_TITLE_LENGTH}
            placeholder={UNTITLED}
            value={toTitle(typedTitle) === title ? typedTitle : title}
            onChange={({ target }) => typeTitle(target.value)}
          />
          <SharePlaylistButtons playlist={playlist} />
        </div>
        <PlaylistSelectionBar
          slides={slides}
          selected={selected}
          onSelect={select}
          onMove={(before) => move(selected, before)}
          onRemove={() => remove(selected)}
        >
          <IconButton name="Undo" disabled={!undone} onClick={undo}>
            <Undo2 />
          </IconButton>
          <IconButton name="Redo" disabled={!redone} onClick={redo}>
            <Redo2 />
          </IconButton>
        </PlaylistSelectionBar>
        <ol ref={list} tabIndex={-1}>
          {slides.map((entry, at) => (
            <li
              // biome-ignore lint/suspicious/noArrayIndexKey: a slide may appear twice, so only its index identifies it
              key={at}
              className="playlist-editor-slide"
              data-drop={at === dropBefore ? 'before' : at + 1 === dropBefore ? 'after' : undefined}
              onDragOver={(event) => onDragOver(event, at)}
              onDrop={onDrop}
            >
              <input
                type="checkbox"
                aria-label={`Select slide ${at + 1}`}
                title="Select. With Shift, select a range."
                checked={selected.includes(at)}
                readOnly
                onClick={(event) => toggle(at, event)}
              />
              {/* biome-ignore lint/a11y: the checkbox and the Move button are the keyboard alternative */}
              <div
                className="playlist-editor-thumbnail"
                draggable
                onClick={(event) => toggle(at, event)}
                onDragStart={(event) => {
                  event.dataTransfer.effectAllowed = 'move';
                  event.dataTransfer.setData('text/plain', String(at + 1));
                  dragged.current = selected.includes(at) ? selected : [at];
                }}
                onDragEnd={() => {
                  dragged.current = null;
                  setDropBefore(null);
                }}
              >
                <SlideThumbnail of={entry} isLazy />
              </div>
              <div className="playlist-editor-fields">
                {isRunSlide(entry) || entry.figure ? (
                  <p>
                    <b className="overview-number">{at + 1}</b>{' '}
                    <SlideText of={entry} isNewRun={startsNewRun(slides, at)} />
                  </p>
                ) : (
                  <TextSlideFields
                    slide={entry}
                    number={at + 1}
                    onChange={(changed) => type({ slides: slides.with(at, changed) }, `text ${at}`)}
                  />
                )}
                <textarea
                  className="playlist-editor-notes"
                  dir="auto"
                  aria-label={`Notes for slide ${at + 1}`}
                  placeholder="Speaker notes"
                  rows={1}
                  maxLength={MAX_TEXT_LENGTH}
                  value={getSpeakerNotes(playlist, at)}
                  onChange={({ target }) =>
                    type(
                      { slides: slides.with(at, { ...entry, notes: target.value }) },
                      `notes ${at}`,
                    )
                  }
                />
              </div>
              <div className="playlist-editor-actions">
                <IconButton
                  name={`Move slide ${at + 1} up`}
                  disabled={at === 0}
                  onClick={() => moveByOne(at, -1)}
                >
                  <ArrowUp />
                </IconButton>
                <IconButton
                  name={`Move slide ${at + 1} down`}
                  disabled={at === length - 1}
                  onClick={() => moveByOne(at, 1)}
                >
                  <ArrowDown />
                </IconButton>
                <IconButton
                  name={`Remove slide ${at + 1}`}
                  disabled={length === 1}
                  onClick={() => remove([at])}
                >
                  <X />
                </IconButton>
              </div>
            </li>
          ))}
        </ol>
      </section>
      <div className="playlist-editor-new">
        <div className="playlist-editor-head">
          <button type="button" className="button" onClick={() => addText('title')}>
            <Plus aria-label="Add" /> Title slide
          </button>
          <button type="button" className="button" onClick={() => addText('text')}>
            <Plus aria-label="Add" /> Text slide
          </button>
          <SlidePositionSelect
            label="Where to add slides"
            length={length}
            before={insertBefore}
            onChange={setInsertBefore}
          />
        </div>
        {refusal && <p role="alert">{refusal}</p>}
        <LessonSlidePicker playlist={playlist} onAdd={add} />
      </div>
    </div>
  );
}

/**
 * Returns an error message if the playlist is too large to be opened again after saving, or null if
 * it is fine.
 */
function findSizeProblem(playlist: LoadedPlaylist): string | null {
  if (playlist.slides.length > MAX_PLAYLIST_SLIDES)
    return `A playlist holds at most ${MAX_PLAYLIST_SLIDES} slides.`;
  const decoded = decodePlaylist(serializePlaylist(playlist));
  return decoded.ok ? null : `These slides cannot be added: ${decoded.reason}.`;
}

interface IconButtonProps {
  readonly name: string;
  readonly disabled: boolean;
  onClick(): void;
  readonly children: ReactNode;
}

function IconButton({ name, disabled, onClick, children }: IconButtonProps) {
  return (
    <button
      type="button"
      className="button button-plain"
      aria-label={name}
      title={name}
      disabled={disabled}
      onClick={onClick}
    >
      {children}
    </button>
  );
}
