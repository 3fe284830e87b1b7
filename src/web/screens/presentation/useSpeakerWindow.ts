import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useSessionPart } from '../../hooks/useSession.ts';
import { randomId } from '../../services/browser.ts';
import { tabStorage } from '../../services/storage.ts';
import { getOwnUrl } from '../../services/url/pageUrl.ts';
import { createSpeakerHash } from '../../services/url/urlHash.ts';
import type { SpeakerWindowHandle } from './lecture/speaker/useSpeakerSync.ts';

/**
 * The storage key for the id shared with the speaker window, so that the pairing survives a reload.
 */
const PAIR_ID_KEY = 'speaker';
/**
 * The storage key that is set while the speaker window is open. It tells a reloaded presentation to
 * keep the speaker notes hidden from the audience.
 */
const CONNECTED_KEY = 'speaker.connected';

interface SpeakerWindowControl {
  /** The handle of the speaker window, or null until one has been opened. */
  readonly speaker: SpeakerWindowHandle | null;
  readonly isConnected: boolean;
  /** Opens the speaker window, or focuses it if it is already open. */
  open(): void;
}

export function useSpeakerWindow(): SpeakerWindowControl {
  const notices = useSessionPart('notices');
  const opened = useRef<Window | null>(null);
  const [pairId, setPairId] = useState(() => tabStorage.read(PAIR_ID_KEY));
  const [isConnected, setConnected] = useState(() => tabStorage.read(CONNECTED_KEY) !== null);
  useEffect(() => void tabStorage.write(CONNECTED_KEY, isConnected ? 'true' : null), [isConnected]);
  const speaker = useMemo(
    () =>
      pairId === null
        ? null
        : {
            pairId,
            getWindow: () => opened.current,
            setConnected,
            onTaken() {
              tabStorage.write(PAIR_ID_KEY, null);
              setConnected(false);
              setPairId(null);
            },
          },
    [pairId],
  );

  const open = useCallback(() => {
    const name = tabStorage.read(PAIR_ID_KEY) ?? pairId ?? randomId();
    tabStorage.write(PAIR_ID_KEY, name);
    setPairId(name);
    const url = getOwnUrl(createSpeakerHash(name));
    opened.current = window.open(url, `speaker-${name}`, 'popup,width=1180,height=780');
    opened.current?.focus();
    if (!opened.current)
      notices.report({
        title: 'The browser blocked the speaker window',
        reason: `Allow pop-ups for this page, or open this address in a tab: ${url}`,
      });
  }, [pairId, notices]);
  return { speaker, isConnected, open };
}
