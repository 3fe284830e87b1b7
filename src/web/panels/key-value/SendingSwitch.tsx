import type { ReactElement } from 'react';
import './keepSendingSwitch.css';

interface SendingSwitchProps {
  readonly label: string;
  readonly title: string;
  readonly isOn: boolean;
  onToggle(): void;
}

/**
 * The on/off switch for sending automatically, as in *Keep sending*. It appears beside the form for
 * key/value requests, or beside the form for Paxos library calls.
 */
export function SendingSwitch(props: SendingSwitchProps): ReactElement {
  const { label, title, isOn, onToggle } = props;
  return (
    <button
      type="button"
      role="switch"
      className="button button-plain keep-sending"
      title={title}
      aria-checked={isOn}
      onClick={onToggle}
    >
      <svg viewBox="0 0 28 16" aria-hidden="true">
        <rect x={0.5} y={0.5} width={27} height={15} rx={7.5} />
        <circle cx={8} cy={8} r={5} />
      </svg>
      <span>{label}</span>
    </button>
  );
}
