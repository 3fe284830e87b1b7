import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { SendingSwitch } from '../key-value/SendingSwitch.tsx';

/**
 * The *Play after sending* switch, which decides whether calling Start plays the round immediately.
 * While it is off, a lecturer can start two rival proposals before either runs.
 */
export function PlayAfterSendingSwitch(): ReactNode {
  const { setRequestOptions, layout } = usePageSession();
  const isEditing = useStore(layout, ({ view }) => view === 'write');
  const options = useSession((state) => state.requestOptions);
  function toggle(): void {
    setRequestOptions({ ...options, autoplay: !options.autoplay });
  }
  // In the editor, no action plays by itself.
  if (isEditing) return null;
  return (
    <SendingSwitch
      label="Play after sending"
      title="Play a round as soon as you call Start"
      isOn={options.autoplay}
      onToggle={toggle}
    />
  );
}
