import { Play } from 'lucide-react';
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { letItPlay } from '#engine/session/sandbox/byHand';
import { useIsByHand } from '../../hooks/useIsBeTheNetwork.ts';
import { usePageSession } from '../../hooks/useSession.ts';
import { SendingSwitch } from './SendingSwitch.tsx';

/**
 * The *Keep sending* switch. While it is on, each client sends a new request as soon as it has its
 * answer. While the user is the network, *Let it play* takes its place.
 */
export function KeepSendingSwitch(): ReactElement {
  const { store, playback, visits } = usePageSession();
  const isOn = useStore(store, (state) => state.keepsSending);
  if (useIsByHand()) return <LetItPlayButton />;
  function toggle(): void {
    if (!isOn) visits.goBack();
    playback.setKeepSending(!isOn);
  }
  return (
    <SendingSwitch
      label="Keep sending"
      title="Keep the cluster busy: each client sends its next request once it has its answer"
      isOn={isOn}
      onToggle={toggle}
    />
  );
}

function LetItPlayButton(): ReactElement {
  const session = usePageSession();
  return (
    <button
      type="button"
      className="button keep-sending let-it-play"
      title="Stop being the network: messages arrive and timers fire by themselves again"
      onClick={() => letItPlay(session)}
    >
      <Play aria-hidden="true" />
      Let it play
    </button>
  );
}
