import type { CatalogueEntry } from '../../page/loadScenario';
import { formatScenarioLength } from './catalogueSections';

interface LibraryItemProps {
  readonly id: string;
  readonly entry: CatalogueEntry;
  readonly isActive: boolean;
  onChoose(): void;
}

export function LibraryItem({ id, entry, isActive, onChoose }: LibraryItemProps) {
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: focus stays in the search field, which handles Enter
    <div
      id={id}
      className="sheet-entry"
      role="option"
      tabIndex={-1}
      aria-selected={isActive}
      onClick={onChoose}
    >
      <b>{entry.title}</b>
      <span className="sheet-says">{entry.says}</span>
      <span className="sheet-length">{formatScenarioLength(entry)}</span>
    </div>
  );
}
