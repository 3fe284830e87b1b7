import { useStore } from 'zustand';
import { useSession } from '../../hooks/useSession';
import type { StartChoice } from './searchStarts';
import { getDefaultStart } from './searchStarts';
import { useExplorer } from './useExplorer';

const STARTS: readonly { value: StartChoice; label: string }[] = [
  { value: 'here', label: 'The current event' },
  { value: 'request', label: 'The latest request' },
  { value: 'beginning', label: 'The scenario’s beginning' },
];

export function SearchStartFields() {
  const explorer = useExplorer();
  const defaultStart = useSession(getDefaultStart);
  const from = useStore(explorer.store, (state) => state.choices.from) ?? defaultStart;
  return (
    <fieldset className="explore-radios explore-side">
      <legend>From</legend>
      {STARTS.map(({ value, label }) => (
        <label key={value}>
          <input
            type="radio"
            name="explore-from"
            checked={from === value}
            onChange={() => explorer.choose({ from: value })}
          />
          {label}
        </label>
      ))}
    </fieldset>
  );
}
