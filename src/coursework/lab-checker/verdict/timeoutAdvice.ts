/**
 * Returns advice for a test whose failure message says that it timed out, or null for any other
 * test.
 */
export function adviseOnTimeout(testFailure: string | null): string | null {
  if (!testFailure?.includes('test timed out')) return null;
  return 'The test timed out, so look for a deadlock, a proposer that gives up, or proposers that keep preempting each other.';
}
