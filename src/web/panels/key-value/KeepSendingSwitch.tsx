import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { usePageSession } from '../../hooks/useSession';
import './keepSendingSwitch.css';

/** Keeps the cluster busy. */
export function KeepSendingSwitch(): ReactElement {
  const { store, playback, visits } = usePageSession();
  const isOn = useStore(store, (state) => state.keepsSending);
  function toggle(): void {
    if (!isOn) visits.goBack();
    playback.setKeepSending(!isOn);
  }
  return (
    <button
      type="button"
      role="switch"
      className="button button-plain keep-sending"
      title="Keep the cluster busy: each client sends its next request once it has its answer"
      aria-checked={isOn}
      onClick={toggle}
    >
      <svg viewBox="0 0 28 16" aria-hidden="true">
        <rect x={0.5} y={0.5} width={27} height={15} rx={7.5} />
        <circle cx={8} cy={8} r={5} />
      </svg>
      <span>Keep sending</span>
    </button>
  );
}
