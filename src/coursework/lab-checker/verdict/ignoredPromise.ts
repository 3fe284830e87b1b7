import { compareBallots, isSameBallot, maxBallot } from '#protocols/shared/ballot';
import type { ImportedViolation } from '../properties/property.ts';
import { citeLines } from '../properties/sentenceParts.ts';
import { getPeerName, type ImportedStep, type ImportedTrace, isPhase2Step } from '../trace.ts';

/**
 * For a ballot that ignores a chosen value, finds the promise that reported the highest vote to
 * that ballot, if the ballot then proposed another value.
 */
function findIgnoredPromise(
  { steps, isMerged }: ImportedTrace,
  { property, slot, line, because }: ImportedViolation,
): ImportedStep | undefined {
  if (property !== 'SD-future') return undefined;
  const inSlot = steps.filter((it) => isPhase2Step(it) && it.position === slot);
  const cited = inSlot.filter((it) => it.line === line || because.includes(it.line));
  const ballot = cited.map((it) => it.ballot).reduce(maxBallot, null);
  const proposals = inSlot.filter((it) => isSameBallot(it.ballot, ballot) && it.value !== null);
  const [firstProposal] = proposals;
  if (!firstProposal) return undefined;
  // A proposer cannot ignore a later report. The order between several files is unknown.
  const earlier = isMerged ? steps : steps.slice(0, steps.indexOf(firstProposal));
  const reports = earlier
    .filter((it) => it.act === 'promise' && isSameBallot(it.ballot, ballot))
    .flatMap((promise) => {
      const vote = promise.votes?.find(({ position }) => position === slot);
      return vote ? [{ promise, vote }] : [];
    });
  const [highest] = reports.toSorted((a, b) => compareBallots(b.vote.ballot, a.vote.ballot));
  if (!highest || highest.vote.value === null) return undefined;
  const isAdopted = proposals.some(({ value }) => value === highest.vote.value);
  return isAdopted ? undefined : highest.promise;
}

/**
 * Returns advice that names the promise whose vote the proposer did not adopt, or null if the log
 * has no such promise. The promise may have been lost, so the advice allows that the proposer never
 * saw it.
 */
export function describeIgnoredPromise(
  trace: ImportedTrace,
  violation: ImportedViolation,
): string | null {
  const promise = findIgnoredPromise(trace, violation);
  if (!promise) return null;
  const acceptor = getPeerName(trace, promise.from ?? promise.peer);
  return `The proposer ignored the vote that ${acceptor} reported in its promise ${citeLines(trace, promise.line)}, or did not wait for it. Wait for a majority of promises, and propose the value of their highest vote.`;
}
