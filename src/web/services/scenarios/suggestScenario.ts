import editDistance from 'leven';
import type { CatalogueEntry, ScenarioLoadResult } from './loadScenario.ts';

/** If the id is not in the catalogue, replaces the load error with a "did you mean" suggestion. */
export function withScenarioSuggestion(
  loaded: ScenarioLoadResult,
  id: string,
  catalogue: readonly CatalogueEntry[],
): ScenarioLoadResult {
  const isKnown = catalogue.length === 0 || catalogue.some((entry) => entry.id === id);
  if ('scenario' in loaded || isKnown) return loaded;
  const title = 'There is no such scenario';
  const asked = `“${id.slice(0, 80)}”`;
  const meant = nearest(id, catalogue);
  if (!meant)
    return { problem: { title, reason: `${asked}: see the library for the available scenarios.` } };
  return { problem: { title, reason: `${asked}: did you mean “${meant.id}”?`, suggestion: meant } };
}

/**
 * Returns the catalogue entry whose id is closest to a mistyped id, by the edit distance of their
 * last path segments. Returns undefined if that distance is more than about a third of the name's
 * length.
 */
function nearest(id: string, catalogue: readonly CatalogueEntry[]): CatalogueEntry | undefined {
  let best: CatalogueEntry | undefined;
  let minDistance = Math.ceil(nameOf(id).length / 3) + 1;
  for (const entry of catalogue) {
    // Breaks ties in favour of the requested folder.
    const distance =
      editDistance(nameOf(id), nameOf(entry.id)) + (entry.id.startsWith(folderOf(id)) ? 0 : 0.5);
    if (distance < minDistance) [best, minDistance] = [entry, distance];
  }
  return best;
}

const nameOf = (id: string) => id.slice(id.lastIndexOf('/') + 1, 80).toLowerCase();
const folderOf = (id: string) => id.slice(0, id.lastIndexOf('/') + 1);
