import type { KeyHistory } from '#engine/narration/facts/keyHistories';

interface HistoryKeyFilterProps {
  readonly histories: readonly KeyHistory[];
  readonly open: string | null;
  onOpen(key: string | null): void;
}

/**
 * The buttons that filter the call history to one key or show all keys. Linearizability is checked
 * separately for each key.
 */
export function HistoryKeyFilter({ histories, open, onOpen }: HistoryKeyFilterProps) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: a group of buttons, not a form fieldset
    <div className="call-history-keys" role="group" aria-label="Keys">
      <button
        type="button"
        className="button"
        aria-pressed={open === null}
        onClick={() => onOpen(null)}
      >
        All keys
      </button>
      {histories.map(({ key, verdict }) => (
        <button
          key={key}
          type="button"
          className="button mono"
          data-verdict={verdict}
          aria-pressed={open === key}
          title={`Key ${key}: ${verdict}`}
          onClick={() => onOpen(key)}
        >
          {verdict === 'not linearizable' && '⚠ '}
          {key}
        </button>
      ))}
    </div>
  );
}
