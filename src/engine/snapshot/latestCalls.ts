import { type ClerkCall, precedes } from '#protocols/api/clerkCalls';
import type { Snapshot } from '../scenario/run.ts';

/** The latest call, and each other client's last call if that was still open when it began. */
export function listLatestCalls({ world, facts: { calls } }: Snapshot): readonly ClerkCall[] {
  const latest = calls.at(-1);
  if (!latest) return [];
  return world.clerks
    .flatMap(({ address }) => calls.findLast(({ clerk }) => clerk === address) ?? [])
    .filter((call) => !precedes(call, latest));
}
