import { type ClerkCall, precedes } from '#protocols/api/clerkCalls';
import type { Snapshot } from '../scenario/run.ts';

/**
 * Returns the latest client call in the run, together with each other client's last call if that
 * call was still outstanding when the latest one began.
 */
export function listLatestCalls({ world, facts: { calls } }: Snapshot): readonly ClerkCall[] {
  const latest = calls.at(-1);
  if (!latest) return [];
  return world.clerks
    .flatMap(({ address }) => calls.findLast(({ clerk }) => clerk === address) ?? [])
    .filter((call) => !precedes(call, latest));
}
