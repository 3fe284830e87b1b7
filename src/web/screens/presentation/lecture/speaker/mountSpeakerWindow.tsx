import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import type { Preferences } from '#engine/session/state/preferences';
import { startAnnouncer } from '../../../../design-system/announcer.ts';
import { SpeakerWindow } from './SpeakerWindow.tsx';

/** Renders the speaker window instead of the app. */
export function mountSpeakerWindow(
  element: HTMLElement,
  pair: string,
  preferences: Preferences,
): void {
  document.title = 'Speaker · Paxoscope';
  startAnnouncer();
  createRoot(element).render(
    <StrictMode>
      <SpeakerWindow pairId={pair} preferences={preferences} />
    </StrictMode>,
  );
}
