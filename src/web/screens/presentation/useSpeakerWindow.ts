import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useSessionPart } from '../../services/hooks/useSession';
import { getOwnUrl } from '../../services/url/pageUrl';
import { createSpeakerHash } from '../../services/url/urlHash';
import type { SpeakerWindowHandle } from './lecture/speaker/useSpeakerSync';

/** Stores the id shared with the speaker window, so that it survives a reload. */
const PAIR_ID_KEY = 'paxoscope.speaker';
/** Set while that window is open, so that a reload shows the audience no notes. */
const CONNECTED_KEY = 'paxoscope.speaker.connected';

function load(key: string): string | null {
  try {
    return sessionStorage.getItem(key);
  } catch {
    return null;
  }
}

function save(key: string, value: string | null): void {
  try {
    if (value === null) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, value);
  } catch {
    // Without storage, the window is recognized by its opener after a reload.
  }
}

/** Not a secret: it only distinguishes windows within one browser. */
const createPairId = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('');

interface SpeakerWindowControl {
  /** Null until a window has been opened. */
  readonly speaker: SpeakerWindowHandle | null;
  readonly isConnected: boolean;
  /** Opens the window, or focuses it. */
  open(): void;
}

export function useSpeakerWindow(): SpeakerWindowControl {
  const notices = useSessionPart('notices');
  const opened = useRef<Window | null>(null);
  const [pairId, setPairId] = useState(() => load(PAIR_ID_KEY));
  const [isConnected, setConnected] = useState(() => load(CONNECTED_KEY) !== null);
  useEffect(() => save(CONNECTED_KEY, isConnected ? 'true' : null), [isConnected]);
  const speaker = useMemo(
    () =>
      pairId === null
        ? null
        : {
            pairId,
            getWindow: () => opened.current,
            setConnected,
            onTaken() {
              save(PAIR_ID_KEY, null);
              setConnected(false);
              setPairId(null);
            },
          },
    [pairId],
  );

  const open = useCallback(() => {
    const name = load(PAIR_ID_KEY) ?? pairId ?? createPairId();
    save(PAIR_ID_KEY, name);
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
