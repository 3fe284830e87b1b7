import { useEffect } from 'react';
import { getFigureStep } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';
import { usePageSession } from '../../../../hooks/useSession.ts';
import { randomId } from '../../../../services/browser.ts';
import {
  type PresentationContext,
  runSpeakerCommand,
} from '../../../../services/commands/presentationCommands.ts';
import { getPresentedPlaylist } from '../../../../services/course/playlists.ts';
import type { PageSession } from '../../../../services/pageSession.ts';
import { CONNECTION_TIMEOUT_MS } from './speakerConnection.ts';
import type {
  MessageFromPresentation,
  MessageFromSpeaker,
  PresentationStatus,
} from './speakerMessages.ts';
import { openWindowChannel, type WindowChannel } from './windowChannel.ts';

export interface SpeakerWindowHandle {
  /**
   * The id that the presentation window and its speaker window share, by which they find each
   * other.
   */
  readonly pairId: string;
  /**
   * Returns the speaker window, or null if it was not opened from this page since the last reload.
   */
  getWindow(): Window | null;
  setConnected(isConnected: boolean): void;
  /**
   * Called if the speaker window already follows another presentation, which happens when this tab
   * is a duplicate of that one.
   */
  onTaken(): void;
}

/** Sends the presentation's state to the speaker window and executes its commands. */
export function useSpeakerSync(
  presentation: PresentationContext,
  speaker: SpeakerWindowHandle | null,
): void {
  const session = usePageSession();
  useEffect(
    () => (speaker ? connectToSpeaker(session, presentation, speaker) : undefined),
    [session, presentation, speaker],
  );
}

function connectToSpeaker(
  session: PageSession,
  presentation: PresentationContext,
  speaker: SpeakerWindowHandle,
): () => void {
  const ownId = randomId();
  const channel: WindowChannel<MessageFromPresentation> = openWindowChannel<
    MessageFromPresentation,
    MessageFromSpeaker | MessageFromPresentation
  >(speaker.pairId, speaker.getWindow, onMessage);
  let lastSent = '';
  let isConnected = false;
  let hasHeardSpeaker = false;
  // A hidden window's pings are slowed, so silence alone does not end the lecture.
  const presenceTimer = window.setInterval(() => {
    if (!hasHeardSpeaker && !channel.isPartnerOpen()) speaker.setConnected(false);
    hasHeardSpeaker = false;
  }, CONNECTION_TIMEOUT_MS);

  function onMessage(message: MessageFromSpeaker | MessageFromPresentation): void {
    if ('stage' in message) {
      if (!isConnected && !('leaves' in message)) speaker.onTaken();
    } else if (message.to === null || message.to === ownId) handleRequest(message);
  }

  function handleRequest({ to, asks, does }: MessageFromSpeaker): void {
    hasHeardSpeaker = true;
    speaker.setConnected(true);
    isConnected ||= to === ownId;
    if (does && typeof does === 'object') {
      presentation.ui.setState({ isBlank: false });
      session.lessonPlayer.goToSlide(does.goTo);
    } else if (does) runSpeakerCommand(session, presentation, does);
    if (asks) sendPlaylist();
    else channel.send({ stage: ownId, standing: getStatus(session, presentation) });
  }

  function sendPlaylist(): void {
    const playlist = getPresentedPlaylist(session);
    channel.send({ stage: ownId, standing: getStatus(session, presentation), programme: playlist });
  }

  function sendStatusIfChanged(): void {
    const standing = getStatus(session, presentation);
    const { whatIf, ...place } = standing;
    const statusKey = JSON.stringify([place, whatIf && session.store.getState().eventIndex]);
    if (statusKey === lastSent) return;
    lastSent = statusKey;
    channel.send({ stage: ownId, standing });
  }

  /**
   * Skips to the end of a slide transition when the window is hidden. A hidden window gets no
   * animation frames, so the transition would never finish.
   */
  function finishTransitionIfHidden(): void {
    if (document.hidden && session.lessonPlayer.transition.getState()) session.lessonPlayer.next();
  }

  const leave = () => channel.send({ stage: ownId, leaves: true });
  window.addEventListener('pagehide', leave);
  document.addEventListener('visibilitychange', finishTransitionIfHidden);
  const unsubscribers = [
    session.store.subscribe((now, before) => {
      if (now.scenario === before.scenario || session.order.getState()) sendStatusIfChanged();
      else sendPlaylist();
    }),
    session.order.subscribe((now, before) => {
      if (now?.slides === before?.slides) sendStatusIfChanged();
      else sendPlaylist();
    }),
    presentation.ui.subscribe(sendStatusIfChanged),
  ];
  sendPlaylist();
  return () => {
    window.clearInterval(presenceTimer);
    for (const unsubscribe of unsubscribers) unsubscribe();
    window.removeEventListener('pagehide', leave);
    document.removeEventListener('visibilitychange', finishTransitionIfHidden);
    channel.send({ stage: ownId, leaves: true, isAway: true });
    channel.close();
  };
}

function getStatus(
  { order, store, lessonPlayer }: PageSession,
  { ui }: PresentationContext,
): PresentationStatus {
  const { lesson, snapshot } = store.getState();
  const deck = order.getState();
  const slide = deck?.slides[deck.at];
  // A text slide shows no run, even if the moves made in the preceding exercise are still in the
  // session.
  const isWhatIf = lesson.leftAtSlide !== null && (!slide || isRunSlide(slide));
  return {
    at: order.getState()?.at ?? Math.max(0, lesson.slide),
    figureStep: getFigureStep(order.getState()),
    asked: lesson.question?.step ?? null,
    isBlank: ui.getState().isBlank,
    whatIf: isWhatIf ? { snapshot, done: lessonPlayer.describeActions() } : null,
  };
}
