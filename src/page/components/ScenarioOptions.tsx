import type { CatalogueEntry } from '../loadScenario';

/** Grouped `<option>` elements for a scenario `<select>`. */
export function ScenarioOptions({
  groups,
}: {
  readonly groups: Iterable<readonly [heading: string, entries: readonly CatalogueEntry[]]>;
}) {
  return [...groups].map(([heading, entries]) => (
    <optgroup key={heading} label={heading}>
      {entries.map(({ id, title }) => (
        <option key={id} value={id}>
          {title}
        </option>
      ))}
    </optgroup>
  ));
}
