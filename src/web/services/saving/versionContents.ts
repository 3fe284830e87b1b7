/* Compares what the user has made in two versions of a saved run, without replaying either. */

import { countSharedActions } from '#engine/history/copyBranches';
import { decodeRunLink } from '#engine/scenario/sharing/link/codec';
import type { RunPath } from '#engine/scenario/sharing/replay';
import { isJsonEqual } from '#lib/json';
import { selectionTargetSchema } from '../url/sessionLink.ts';
import type { SavedContent } from './savedRun.ts';
import { decodeBranches } from './storedBranches.ts';

/** What the user has made in one version of a run or draft. */
interface Contents {
  /** The scenario and settings from which the run starts, or the file of a draft without a run. */
  readonly start: unknown;
  /** Whether the start is the user's work too, as a typed log or a draft's file is. */
  readonly isStartOwn: boolean;
  /** The branches that have actions. */
  readonly branches: readonly RunPath[];
  /** The title, summary, slides and questions that the user has written, each as JSON. */
  readonly texts: readonly string[];
}

function listBranches({ branches }: SavedContent, path: RunPath): readonly RunPath[] {
  try {
    return decodeBranches(branches ?? '', undefined, path).tree.entries.map((one) => one.path);
  } catch {
    // A run whose other branches are missing or damaged opens with its current branch alone.
    return [path];
  }
}

function listTexts({ edits }: SavedContent): readonly string[] {
  if (!edits) return [];
  const { title, summary, stops } = edits.lesson;
  const written = [title, summary, ...stops.map((index) => edits.stops[index]?.stop)];
  return written.flatMap((text) => (text ? JSON.stringify(text) : []));
}

function readContents(version: SavedContent): Contents {
  const decoded = decodeRunLink(version.run ?? '', selectionTargetSchema);
  if (!decoded.ok)
    return { start: version.run ?? version.text, isStartOwn: true, branches: [], texts: [] };
  const { source, setUp, path } = decoded.link;
  const scenario = 'scenario' in source ? source.scenario : undefined;
  // Adding a client keeps all actions, so the number of clients does not count.
  const withoutClients = scenario && { ...scenario, cluster: { ...scenario.cluster, clerks: 0 } };
  return {
    start: [withoutClients ?? source, setUp],
    isStartOwn: scenario?.playback?.typedLog !== undefined,
    branches: listBranches(version, path).filter(({ deviations }) => deviations.length > 0),
    texts: listTexts(version),
  };
}

function includes(whole: Contents, part: Contents): boolean {
  const hasBranch = (path: RunPath): boolean =>
    whole.branches.some((other) => countSharedActions(path, other) === path.deviations.length);
  return (
    isJsonEqual(whole.start, part.start) &&
    part.branches.every(hasBranch) &&
    part.texts.every((text) => whole.texts.includes(text))
  );
}

/**
 * Whether one of the `stored` runs has everything that the user made in `version`. An action that
 * only Undo or Redo could bring back does not count, in either of them.
 */
export function isIncluded(version: SavedContent, stored: Iterable<SavedContent>): boolean {
  const own = readContents(version);
  if (!own.isStartOwn && own.branches.length + own.texts.length === 0) return true;
  for (const other of stored) if (includes(readContents(other), own)) return true;
  return false;
}
