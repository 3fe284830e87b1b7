import { useMemo } from 'react';
import { getScenarioGroups } from '../services/course/librarySections.ts';
import type { CatalogueEntry } from '../services/scenarios/loadScenario.ts';

/** Grouped `<option>` elements for a scenario `<select>`. */
export function ScenarioOptions({ catalogue }: { readonly catalogue: readonly CatalogueEntry[] }) {
  const groups = useMemo(() => getScenarioGroups(catalogue), [catalogue]);
  return groups.map(({ title: heading, entries }) => (
    <optgroup key={heading} label={heading}>
      {entries.map(({ id, title }) => (
        <option key={id} value={id}>
          {title}
        </option>
      ))}
    </optgroup>
  ));
}
