import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { usePageSession, useSession } from '../../../hooks/useSession.ts';
import type { PresentationContext } from '../../../services/commands/presentationCommands.ts';
import { loadCode } from '../../../services/loadCode.ts';
import type { SpeakerWindowHandle } from './speaker/useSpeakerSync.ts';

interface LectureToolsProps {
  readonly presentation: PresentationContext;
  readonly speaker: SpeakerWindowHandle | null;
}

const loadDialogs = () => loadCode(() => import('./index.ts'));
const INPUT_EVENTS = ['pointermove', 'pointerdown', 'keydown'];

/**
 * Loads the lecturer's tools: the slide overview, the handout and the speaker window. They are
 * downloaded ahead of use, on the user's first input, because the browser's Print command needs the
 * handout and cannot wait for a download.
 */
export function LectureTools({ presentation, speaker }: LectureToolsProps): ReactNode {
  const { reportError, openForm } = usePageSession();
  const { ui, isOwnRun } = presentation;
  const isOverviewOpen = useStore(ui, ({ sheet }) => sheet === 'overview');
  const isHandoutOpen = useSession(({ form }) => form?.kind === 'handout');
  const isOpen = isOverviewOpen || isHandoutOpen || speaker !== null;
  const [code, setCode] = useState<Awaited<ReturnType<typeof loadDialogs>>>();
  useEffect(() => {
    if (code) return;
    const listening = new AbortController();
    function load(): void {
      listening.abort();
      loadDialogs().then(setCode, (error) => {
        if (!isOpen) return;
        ui.setState({ sheet: null });
        openForm(null);
        reportError(error);
      });
    }
    for (const type of INPUT_EVENTS)
      window.addEventListener(type, load, { capture: true, signal: listening.signal });
    // To present their own run, the user must have given some input already.
    if (isOpen || isOwnRun) load();
    return () => listening.abort();
  }, [code, isOpen, isOwnRun, ui, openForm, reportError]);
  return code && <code.LectureDialogs presentation={presentation} speaker={speaker} />;
}
