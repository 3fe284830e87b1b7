import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { usePageSession } from '../../hooks/useSession.ts';
import { SendingSwitch } from './SendingSwitch.tsx';

/**
 * The *Keep sending* switch. While it is on, each client sends a new request as soon as it has its
 * answer.
 */
export function KeepSendingSwitch(): ReactElement {
  const { store, playback, visits } = usePageSession();
  const isOn = useStore(store, (state) => state.keepsSending);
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
