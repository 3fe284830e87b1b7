import { useExplorer } from './useExplorer';

interface SearchButtonProps {
  readonly label: string;
  /** This button's search is running. */
  readonly searching: boolean;
  /** Another search is running. */
  readonly disabled: boolean;
}

/** Starts a search, or stops it while it runs. */
export function SearchButton({ label, searching, disabled }: SearchButtonProps) {
  const explorer = useExplorer();
  return (
    <div className="explore-go">
      {searching ? (
        <button key="stop" type="button" className="button" onClick={explorer.stop}>
          Stop
        </button>
      ) : (
        <button key="go" type="submit" className="button button-primary" disabled={disabled}>
          {label}
        </button>
      )}
    </div>
  );
}
