import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { usePageSession } from '../../../hooks/useSession';
import type { PresentationContext } from '../../../services/commands/presentationCommands';
import { loadCode } from '../../../services/loadCode';
import type { SpeakerWindowHandle } from './speaker/useSpeakerSync';

interface LectureToolsProps {
  readonly presentation: PresentationContext;
  readonly speaker: SpeakerWindowHandle | null;
}

const loadDialogs = () => loadCode(() => import('./index'));
const INPUT_EVENTS = ['pointermove', 'pointerdown', 'keydown'];

/**
 * The lecturer's tools around the presentation: slide overview, handout and speaker window. They
 * are downloaded at the first input, because the browser's Print command cannot wait.
 */
export function LectureTools({ presentation, speaker }: LectureToolsProps): ReactNode {
  const { reportError } = usePageSession();
  const { ui } = presentation;
  const hasSheet = useStore(ui, ({ sheet }) => sheet === 'overview' || sheet === 'hand-out');
  const isOpen = hasSheet || speaker !== null;
  const [code, setCode] = useState<Awaited<ReturnType<typeof loadDialogs>>>();
  useEffect(() => {
    if (code) return;
    const listening = new AbortController();
    function load(): void {
      listening.abort();
      loadDialogs().then(setCode, (error) => {
        if (!isOpen) return;
        ui.setState({ sheet: null });
        reportError(error);
      });
    }
    for (const type of INPUT_EVENTS)
      window.addEventListener(type, load, { capture: true, signal: listening.signal });
    if (isOpen) load();
    return () => listening.abort();
  }, [code, isOpen, ui, reportError]);
  return code && <code.LectureDialogs presentation={presentation} speaker={speaker} />;
}
