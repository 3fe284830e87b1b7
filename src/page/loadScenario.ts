import { type CatalogueEntry, decodeScenario, type Scenario } from '../scenario/format';
import { SCENARIO_ID } from '../scenario/format/limits';
import { formatParseError } from '../scenario/format/parseError';
import { findScenarioError } from '../scenario/run';
import { digestScenario, shortenDigest } from '../scenario/sharing/digests';
import type { Problem } from '../session/state';

export type { CatalogueEntry };

/** Fetches a bundled file. Rejects if it does not exist. */
export type FetchText = (path: string) => Promise<string>;

export type ScenarioLoadResult = { readonly scenario: Scenario } | { readonly problem: Problem };

/** The text is untrusted. A problem gives the location and reason of the error. */
export function loadScenarioFromText(text: string): ScenarioLoadResult {
  const decoded = decodeScenario(text);
  if (!decoded.ok) return toProblem(decoded);
  const error = findScenarioError(decoded.scenario);
  return error ? toProblem(error) : { scenario: decoded.scenario };
}

function toProblem(error: Parameters<typeof formatParseError>[0]): ScenarioLoadResult {
  return {
    problem: { title: 'This scenario cannot be opened', reason: formatParseError(error) },
  };
}

/**
 * @param digest loads the version with this digest if it is still available, otherwise the current
 * one
 */
export async function loadBundledScenario(
  fetchText: FetchText,
  id: string,
  digest?: string,
): Promise<ScenarioLoadResult> {
  const loaded = await loadCurrentVersion(fetchText, id);
  if (digest === undefined || 'problem' in loaded) return loaded;
  return (await loadReleasedVersion(fetchText, loaded.scenario, digest)) ?? loaded;
}

/**
 * A rewritten lesson keeps its released text. One that only moved to a newer protocol edition is
 * played with edition 1.
 */
async function loadReleasedVersion(
  fetchText: FetchText,
  current: Scenario,
  digest: string,
): Promise<ScenarioLoadResult | null> {
  const matchesDigest = (scenario: Scenario) => shortenDigest(digestScenario(scenario)) === digest;
  if (matchesDigest(current)) return { scenario: current };
  const first: Scenario = { ...current, cluster: { ...current.cluster, edition: 1 } };
  if (matchesDigest(first)) return { scenario: first };
  try {
    return loadScenarioFromText(await fetchText(`released/${digest}.json`));
  } catch {
    return null;
  }
}

async function loadCurrentVersion(fetchText: FetchText, id: string): Promise<ScenarioLoadResult> {
  if (!SCENARIO_ID.test(id))
    return { problem: { title: 'There is no such scenario', reason: `"${id.slice(0, 80)}"` } };
  try {
    return loadScenarioFromText(await fetchText(`scenarios/${id}.json`));
  } catch (error) {
    return {
      problem: { title: 'This scenario could not be loaded', reason: (error as Error).message },
    };
  }
}

export const fetchBundledPlaylist = (fetchText: FetchText, name: string): Promise<string> =>
  fetchText(`playlists/${name}.json`);

export async function loadCatalogue(fetchText: FetchText): Promise<readonly CatalogueEntry[]> {
  const { scenarios } = JSON.parse(await fetchText('scenarios/index.json')) as {
    scenarios: CatalogueEntry[];
  };
  return scenarios;
}
