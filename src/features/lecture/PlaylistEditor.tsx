import { ArrowDown, ArrowUp, Check, Link, Plus, Save, X } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { FileLinkNote } from '../../page/components/FileLinkNote';
import { usePageSession } from '../../page/hooks/useSession';
import { getPageUrl } from '../../page/pageUrl';
import { createExportFileName } from '../../page/sessionExport';
import { createPlaylistHash } from '../../page/urlHash';
import { encodePlaylistLink } from '../../scenario/sharing/link/playlistLink';
import { copyText } from '../../ui/copyText';
import { downloadFile } from '../../ui/downloadFile';
import { LessonSlidePicker } from './LessonSlidePicker';
import type { LoadedPlaylist } from './playlistPlayer';
import { type LoadedSlide, startsNewRun } from './playlistSlides';
import { serializePlaylist, updatePlaylist } from './playlists';
import { SlideText, SlideThumbnail } from './SlideThumbnail';
import { getSpeakerNotes } from './slideExtras';

/**
 * Edits a playlist: the order of its slides, their speaker notes, and slides added from other
 * lessons.
 */
export function PlaylistEditor({ playlist }: { readonly playlist: LoadedPlaylist }) {
  const session = usePageSession();
  const list = useRef<HTMLOListElement>(null);
  const [dragged, setDragged] = useState<number | null>(null);
  const { title, beats: slides } = playlist;

  const setSlides = (next: readonly LoadedSlide[]) =>
    updatePlaylist(session, { title, beats: next });

  function move(from: number, to: number): void {
    const entry = slides[from];
    if (!entry || !slides[to]) return;
    const others = slides.toSpliced(from, 1);
    setSlides(others.toSpliced(to, 0, entry));
  }

  function add(entry: LoadedSlide): void {
    setSlides([...slides, entry]);
  }

  const { length } = slides;
  const before = useRef(length);
  useEffect(() => {
    if (length > before.current) list.current?.lastElementChild?.scrollIntoView({ block: 'end' });
    before.current = length;
  }, [length]);

  return (
    <div className="ar">
      <section className="ar-order" aria-label="Playlist">
        <div className="ar-head">
          <input
            aria-label="Title of the lecture"
            maxLength={200}
            value={title}
            onChange={({ target }) =>
              target.value && updatePlaylist(session, { title: target.value, beats: slides })
            }
          />
          <SharePlaylistButtons playlist={playlist} />
        </div>
        <ol ref={list}>
          {slides.map((entry, at) => (
            <li
              // biome-ignore lint/suspicious/noArrayIndexKey: a slide may appear twice, so only its index identifies it
              key={at}
              className="ar-beat"
              data-dragged={at === dragged || undefined}
              onDragOver={(event) => {
                if (dragged === null) return;
                event.preventDefault();
                if (at === dragged) return;
                move(dragged, at);
                setDragged(at);
              }}
            >
              {/* biome-ignore lint/a11y/noStaticElementInteractions: the adjacent buttons are the keyboard alternative */}
              <div
                className="ar-picture"
                draggable
                onDragStart={(event) => {
                  event.dataTransfer.effectAllowed = 'move';
                  event.dataTransfer.setData('text/plain', String(at + 1));
                  setDragged(at);
                }}
                onDragEnd={() => setDragged(null)}
              >
                <SlideThumbnail of={entry} />
              </div>
              <div className="ar-words">
                <p>
                  <b className="ov-nth">{at + 1}</b>{' '}
                  <SlideText of={entry} isNewRun={startsNewRun(slides, at)} />
                </p>
                <textarea
                  aria-label={`Notes for slide ${at + 1}`}
                  placeholder="Notes for you"
                  rows={1}
                  maxLength={10_000}
                  value={getSpeakerNotes(playlist, at)}
                  onChange={({ target }) =>
                    setSlides(slides.with(at, { ...entry, notes: target.value }))
                  }
                />
              </div>
              <div className="ar-acts">
                <IconButton
                  name={`Slide ${at + 1}: earlier`}
                  disabled={at === 0}
                  onClick={() => move(at, at - 1)}
                >
                  <ArrowUp />
                </IconButton>
                <IconButton
                  name={`Slide ${at + 1}: later`}
                  disabled={at === length - 1}
                  onClick={() => move(at, at + 1)}
                >
                  <ArrowDown />
                </IconButton>
                <IconButton
                  name={`Slide ${at + 1}: leave out`}
                  disabled={length === 1}
                  onClick={() => setSlides(slides.toSpliced(at, 1))}
                >
                  <X />
                </IconButton>
              </div>
            </li>
          ))}
        </ol>
      </section>
      <LessonSlidePicker playlist={playlist}>
        {(entry) => (
          <button type="button" className="ar-add" onClick={() => add(entry)}>
            <SlideThumbnail of={entry} />
            <span>
              <Plus className="ar-plus" aria-label="Add:" /> <SlideText of={entry} />
            </span>
          </button>
        )}
      </LessonSlidePicker>
    </div>
  );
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

/** Saves the playlist as a file or copies a link to it. */
function SharePlaylistButtons({ playlist }: { readonly playlist: LoadedPlaylist }) {
  const field = useRef<HTMLInputElement>(null);
  const [link, setLink] = useState('');
  const [entry, setStatus] = useState('');
  // biome-ignore lint/correctness/useExhaustiveDependencies: the copied link is stale once the playlist changes
  useEffect(() => setStatus(''), [playlist]);

  async function copy(): Promise<void> {
    const encoded = await encodePlaylistLink(serializePlaylist(playlist));
    if (!encoded.ok) {
      setStatus(`No link: ${encoded.reason}.`);
      return;
    }
    const address = getPageUrl(createPlaylistHash(encoded.text));
    setLink(address);
    const isCopied = await copyText(address, field.current);
    setStatus(isCopied ? 'Copied.' : 'Copy it here:');
  }

  return (
    <>
      <button
        type="button"
        className="button button-primary"
        onClick={() =>
          downloadFile(
            createExportFileName(playlist.title, '.json'),
            'application/json',
            serializePlaylist(playlist),
          )
        }
      >
        <Save aria-hidden="true" /> Save file
      </button>
      <button type="button" className="button" onClick={() => void copy()}>
        {entry === 'Copied.' ? <Check aria-hidden="true" /> : <Link aria-hidden="true" />} Copy link
      </button>
      <span role="status" className={entry === 'Copied.' ? 'visually-hidden' : undefined}>
        {entry}
      </span>
      <input
        ref={field}
        className={entry === 'Copy it here:' ? 'mono' : 'visually-hidden'}
        tabIndex={entry === 'Copy it here:' ? 0 : -1}
        aria-label="Link to the playlist"
        readOnly
        value={link}
      />
      {entry && <FileLinkNote />}
    </>
  );
}
