import { whenLoaded } from '../../base/lazy';
import { type CatalogueEntry, decodeScenario, type Scenario } from '../../scenarios/format';
import { SCENARIO_ID } from '../../scenarios/format/limits';
import { whereAndWhy } from '../../scenarios/format/refusal';
import { loadFor } from '../../scenarios/loadFor';
import { whyNot } from '../../scenarios/run';
import { digestOfScenario, shortened } from '../../scenarios/share/fingerprints';
import type { Problem } from '../session/state';

export type { CatalogueEntry };

/** Fetches a text that comes with the page; rejects when there is none. */
export type FetchText = (path: string) => Promise<string>;

export type Loaded = { readonly scenario: Scenario } | { readonly problem: Problem };

/** A scenario from untrusted text; a refusal names the place and the reason. */
export async function readScenario(text: string): Promise<Loaded> {
  const decoded = await whenLoaded(() => decodeScenario(text));
  if (!decoded.ok) return refuse(decoded);
  await loadFor(decoded.scenario.cluster);
  const refusal = whyNot(decoded.scenario);
  return refusal ? refuse(refusal) : { scenario: decoded.scenario };
}

function refuse(refusal: Parameters<typeof whereAndWhy>[0]): Loaded {
  return {
    problem: { title: 'This scenario cannot be opened', reason: whereAndWhy(refusal) },
  };
}

/**
 * A scenario that comes with the page, by its id.
 * @param digest as it was when its digest was this one, if that is still known; else as it is now
 */
export async function loadScenario(
  fetchText: FetchText,
  id: string,
  digest?: string,
): Promise<Loaded> {
  const loaded = await loadPresent(fetchText, id);
  if (digest === undefined || 'problem' in loaded) return loaded;
  return (await asItWas(fetchText, loaded.scenario, digest)) ?? loaded;
}

/** A story that was rewritten keeps its released text; one whose rules are newer is played by the first ones. */
async function asItWas(
  fetchText: FetchText,
  present: Scenario,
  digest: string,
): Promise<Loaded | null> {
  const isIt = (scenario: Scenario) => shortened(digestOfScenario(scenario)) === digest;
  if (isIt(present)) return { scenario: present };
  const first: Scenario = { ...present, cluster: { ...present.cluster, edition: 1 } };
  if (isIt(first)) return { scenario: first };
  try {
    return await readScenario(await fetchText(`released/${digest}.json`));
  } catch {
    return null;
  }
}

async function loadPresent(fetchText: FetchText, id: string): Promise<Loaded> {
  if (!SCENARIO_ID.test(id))
    return { problem: { title: 'There is no such scenario', reason: `"${id.slice(0, 80)}"` } };
  try {
    return await readScenario(await fetchText(`scenarios/${id}.json`));
  } catch (error) {
    return {
      problem: { title: 'This scenario could not be loaded', reason: (error as Error).message },
    };
  }
}

export async function loadCatalogue(fetchText: FetchText): Promise<readonly CatalogueEntry[]> {
  const { scenarios } = JSON.parse(await fetchText('scenarios/index.json')) as {
    scenarios: CatalogueEntry[];
  };
  return scenarios;
}
