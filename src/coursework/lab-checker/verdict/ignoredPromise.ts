import { compareBallots, isSameBallot, maxBallot } from '#protocols/shared/ballot';
import type { ImportedViolation } from '../properties/property.ts';
import { citeLines } from '../properties/sentenceParts.ts';
import { getPeerName, type ImportedStep, type ImportedTrace, isPhase2Step } from '../trace.ts';

/** The promise with the highest vote that was reported to a ballot which then proposed another value. */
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

/** Null unless the log has such a promise. It may have been lost, so the proposer need not have seen it. */
export function describeIgnoredPromise(
  trace: ImportedTrace,
  violation: ImportedViolation,
): string | null {
  const promise = findIgnoredPromise(trace, violation);
  if (!promise) return null;
  const acceptor = getPeerName(trace, promise.from ?? promise.peer);
  return `The proposer ignored the vote that ${acceptor} reported in its promise ${citeLines(trace, promise.line)}, or did not wait for it. Wait for a majority of promises, and propose the value of their highest vote.`;
}
