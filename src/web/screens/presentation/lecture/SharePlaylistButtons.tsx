import { Check, Link, Save } from 'lucide-react';
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { FileLinkNote } from '../../../components/FileLinkNote.tsx';
import { copyText } from '../../../design-system/copyText.ts';
import { downloadFile } from '../../../design-system/downloadFile.ts';
import { usePageSession } from '../../../hooks/useSession.ts';
import { serializePlaylist } from '../../../services/course/playlists.ts';
import { createExportFileName } from '../../../services/saving/sessionExport.ts';
import { getPageUrl } from '../../../services/url/pageUrl.ts';
import { describePrivateParts, encodeSharedPlaylist } from '../../../services/url/privateParts.ts';
import { createPlaylistHash } from '../../../services/url/urlHash.ts';

/** Saves the playlist as a file or copies a link to it. */
export function SharePlaylistButtons({ playlist }: { readonly playlist: LoadedPlaylist }) {
  const page = usePageSession();
  const field = useRef<HTMLInputElement>(null);
  const [copied, setCopied] = useState({ playlist, link: '', status: '' });
  // An edit makes the copied link stale.
  const { link, status } = copied.playlist === playlist ? copied : { link: '', status: '' };

  async function copy(): Promise<void> {
    const encoded = encodeSharedPlaylist(page, playlist);
    if (!encoded.ok)
      return setCopied({ playlist, link: '', status: `Cannot create a link: ${encoded.reason}.` });
    const address = getPageUrl(createPlaylistHash(encoded.text));
    flushSync(() => setCopied({ playlist, link: address, status }));
    const isDone = await copyText(address, field.current);
    setCopied({ playlist, link: address, status: isDone ? 'Copied.' : 'Copy it here:' });
  }

  const privateNote = describePrivateParts(page);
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
        {status === 'Copied.' ? <Check aria-hidden="true" /> : <Link aria-hidden="true" />} Copy
        link
      </button>
      <span role="status" className={status === 'Copied.' ? 'visually-hidden' : undefined}>
        {status}
      </span>
      <input
        ref={field}
        className={status === 'Copy it here:' ? 'mono' : 'visually-hidden'}
        tabIndex={status === 'Copy it here:' ? 0 : -1}
        aria-label="Link to the playlist"
        readOnly
        value={link}
        onFocus={({ target }) => target.select()}
      />
      {link && privateNote && <p>{privateNote}</p>}
      {status && <FileLinkNote />}
    </>
  );
}
