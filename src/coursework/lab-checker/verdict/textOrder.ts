import { compareBallots } from '#protocols/shared/ballot';
import { usesOneBallotForAllSlots } from '../lineKinds.ts';
import type { ImportedViolation } from '../properties/property.ts';
import { formatImportedBallot, type ImportedTrace, isLoggedBySender } from '../trace.ts';

/**
 * Returns a hint if the violation may only result from the student's code comparing ballots as
 * text. Code that consistently puts "9-0" above "10-2" is safe, but breaks rules in the checker's
 * numeric order.
 */
export function hintAtTextOrder(trace: ImportedTrace, violation: ImportedViolation): string | null {
  const lines = [violation.line, ...violation.because];
  const cited = trace.steps
    .filter(({ line }) => lines.includes(line))
    .flatMap((step) => [step, ...(step.votes ?? [])])
    .filter(({ position }) => position === null || position === violation.slot)
    .flatMap(({ ballot }) => ballot ?? []);
  const texts = cited.sort(compareBallots).map(formatImportedBallot);
  const lowest = texts[0] ?? '';
  const highest = texts.at(-1) ?? '';
  const isPlainNumber = /^\d+$/.test(lowest);
  if (isPlainNumber || lowest <= highest || !followsTextOrder(trace)) return null;
  return `But if your code compares ballots as text, so that ${lowest} is above ${highest}, this may be no bug: compare their numbers, or log numbers that sort in your order.`;
}

/** Whether no acceptor ever goes back to a ballot that is lower as text. */
function followsTextOrder({ steps, protocol }: ImportedTrace): boolean {
  const latest = new Map<string, string>();
  for (const step of steps) {
    const isAnswer = step.act === 'promise' || step.act === 'accepted';
    if (!isAnswer || !step.ballot || !isLoggedBySender(step)) continue;
    const acceptor = `${step.peer} ${usesOneBallotForAllSlots(protocol) ? '' : step.position}`;
    const text = formatImportedBallot(step.ballot);
    if (text < (latest.get(acceptor) ?? '')) return false;
    latest.set(acceptor, text);
  }
  return true;
}
