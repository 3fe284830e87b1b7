import { useCallback, useMemo, useRef, useState } from 'react';
import { useSessionPart } from '../../page/hooks/useSession';
import { getOwnUrl } from '../../page/url/pageUrl';
import { createSpeakerHash } from '../../page/url/urlHash';
import type { SpeakerWindowHandle } from './lecture/speaker/useSpeakerSync';

/** Stores the id shared with the speaker window, so that it survives a reload. */
const PAIR_ID_KEY = 'paxoscope.speaker';

function loadPairId(): string | null {
  try {
    return sessionStorage.getItem(PAIR_ID_KEY);
  } catch {
    return null;
  }
}

function savePairId(pairId: string | null): void {
  try {
    if (pairId === null) sessionStorage.removeItem(PAIR_ID_KEY);
    else sessionStorage.setItem(PAIR_ID_KEY, pairId);
  } catch {
    // Without storage, the window is recognized by its opener after a reload.
  }
}

/** Not a secret: it only distinguishes windows within one browser. */
const createPairId = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('');

/**
 * Returns the speaker window's handle (null until there is one) and a function that opens or
 * focuses it.
 */
export function useSpeakerWindow(): readonly [SpeakerWindowHandle | null, () => void] {
  const notices = useSessionPart('notices');
  const opened = useRef<Window | null>(null);
  const [pairId, setPairId] = useState(loadPairId);
  const speaker = useMemo(
    () =>
      pairId === null
        ? null
        : {
            pairId,
            getWindow: () => opened.current,
            onTaken() {
              savePairId(null);
              setPairId(null);
            },
          },
    [pairId],
  );

  const open = useCallback(() => {
    const name = loadPairId() ?? pairId ?? createPairId();
    savePairId(name);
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
  return [speaker, open];
}
