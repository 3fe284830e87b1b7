import type { RawPeer } from './peers';
import type { RawRun } from './splitRuns';

/** The part of a run that is in one file. */
export interface RunPart extends RawRun {
  readonly fileName: string;
  /** The number of lines in its stretch of the file that were not understood. */
  readonly notUnderstood: number;
  /** It is the file's last run, and the end of the file is missing. */
  readonly isTruncated: boolean;
}

export interface RunGroup {
  readonly title: string | null;
  readonly parts: readonly RunPart[];
  /** Other files hold the other peers' lines, but it is unknown which of their runs match. */
  readonly isUnmatched: boolean;
}

/**
 * Parts with the same cluster id are one run. Without ids, files written by different peers are
 * merged run by run, and other files hold separate runs.
 */
export function groupRuns(files: readonly (readonly RunPart[])[]): RunGroup[] {
  const nonEmpty = files.filter((parts) => parts.length > 0);
  const toGroup = (parts: readonly RunPart[], isUnmatched = false): RunGroup => {
    const [{ id, fileName }] = parts as [RunPart];
    const fallback = id ?? (nonEmpty.length > 1 && parts.length === 1 ? fileName : null);
    return { title: parts.find(({ title }) => title)?.title ?? fallback, parts, isUnmatched };
  };
  const all = nonEmpty.flat();
  if (all.some(({ id }) => id !== null)) return groupById(all).map((parts) => toGroup(parts));
  const [first = []] = nonEmpty;
  const isPerPeer = nonEmpty.length > 1 && haveDisjointWriters(nonEmpty);
  if (isPerPeer && nonEmpty.every((parts) => parts.length === first.length))
    return first.map((_, i) => toGroup(nonEmpty.map((parts) => parts[i] as RunPart)));
  return all.map((part) => toGroup([part], isPerPeer));
}

function groupById(parts: readonly RunPart[]): RunPart[][] {
  const groups: RunPart[][] = [];
  const byId = new Map<string | null, RunPart[]>();
  for (const part of parts) {
    const group = part.id === null ? undefined : byId.get(part.id);
    // The same peers declare the same cluster again if the files come from two executions.
    if (group && (part.cluster === null || haveDisjointWriters([group, [part]]))) group.push(part);
    else byId.set(part.id, groups[groups.push([part]) - 1] as RunPart[]);
  }
  return groups;
}

function haveDisjointWriters(files: readonly (readonly RawRun[])[]): boolean {
  const fileOfWriter = new Map<RawPeer, number>();
  for (const [index, runs] of files.entries())
    for (const { statements } of runs)
      for (const { peer } of statements) {
        if ((fileOfWriter.get(peer) ?? index) !== index) return false;
        fileOfWriter.set(peer, index);
      }
  return true;
}
