/** Returns null unless the test's last message says that it timed out. */
export function adviseOnTimeout(testFailure: string | null): string | null {
  if (!testFailure?.includes('test timed out')) return null;
  return 'The test timed out, so look for a deadlock, a proposer that gives up, or proposers that keep preempting each other.';
}
