import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { getRunSlideAt } from '#engine/session/lesson/playlistSlides';
import { createSandboxScenario } from '#engine/session/sandbox/newRun';
import type { Preferences } from '#engine/session/state/preferences';
import { ErrorBoundary } from '../../../../components/ErrorBoundary.tsx';
import { SessionProvider } from '../../../../hooks/useSession.ts';
import { useApplyTheme } from '../../../../hooks/useTheme.ts';
import { createThumbnailSession } from '../../deck/thumbnailSessions.ts';
import { type SendSpeakerCommand, SpeakerView } from './SpeakerView.tsx';
import {
  applyPresentationMessage,
  createPing,
  describeAbsence,
  NO_CONNECTION,
  type SpeakerConnection,
} from './speakerConnection.ts';
import type { MessageFromPresentation, MessageFromSpeaker } from './speakerMessages.ts';
import { openWindowChannel, type WindowChannel } from './windowChannel.ts';
import './speakerView.css';

const PING_INTERVAL_MS = 1000;

interface SpeakerWindowProps {
  readonly pairId: string;
  readonly preferences: Preferences;
}

/**
 * The root of the speaker window. Connects to its presentation window, mirrors it, and reconnects
 * after either is reloaded.
 */
export function SpeakerWindow({ pairId, preferences }: SpeakerWindowProps) {
  useApplyTheme(preferences.theme);
  const [connection, setConnection] = useState<SpeakerConnection>(NO_CONNECTION);
  const [now, setNow] = useState(() => performance.now());
  const latest = useRef(connection);
  const channelRef = useRef<WindowChannel<MessageFromSpeaker> | null>(null);

  useEffect(() => {
    function onMessage(message: MessageFromPresentation | MessageFromSpeaker): void {
      if (!('stage' in message)) return;
      latest.current = applyPresentationMessage(latest.current, message, performance.now());
      setConnection(latest.current);
    }
    function ping(): void {
      setNow(performance.now());
      channel.send(createPing(latest.current, performance.now()));
    }
    const channel = openWindowChannel<
      MessageFromSpeaker,
      MessageFromPresentation | MessageFromSpeaker
    >(pairId, () => window.opener, onMessage);
    channelRef.current = channel;
    ping();
    const timer = setInterval(ping, PING_INTERVAL_MS);
    return () => {
      clearInterval(timer);
      channel.close();
    };
  }, [pairId]);

  const sendCommand = useCallback<SendSpeakerCommand>(
    (does) => channelRef.current?.send({ to: latest.current.stage, does }),
    [],
  );
  const { programme, standing } = connection;
  const scenario = programme && getRunSlideAt(programme.slides, standing?.at ?? 0)?.scenario;
  // A playlist of text slides has no run.
  const session = useMemo(
    () => createThumbnailSession(scenario ?? createSandboxScenario(), 0, preferences),
    [scenario, preferences],
  );
  if (!programme || !standing)
    return (
      <main className="speaker-waiting" data-announce>
        <h1>Looking for the presentation …</h1>
        <p>Open a lesson in the window that this one belongs to.</p>
      </main>
    );
  return (
    <SessionProvider value={session}>
      <ErrorBoundary name="The speaker window">
        <SpeakerView
          playlist={programme}
          status={standing}
          absence={describeAbsence(connection, now)}
          sendCommand={sendCommand}
        />
      </ErrorBoundary>
    </SessionProvider>
  );
}
