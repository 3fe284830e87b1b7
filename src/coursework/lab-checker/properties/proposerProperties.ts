import { oneValuePerBallotProperty as oneValuePerBallot } from '#engine/safety/properties/singleDecree';
import type { Ballot } from '#protocols/shared/ballot';
import { type Phrase, phrase } from '#protocols/shared/phrase';
import type { Address } from '#simulator/address';
import {
  ANONYMOUS_PROPOSER,
  formatImportedBallot,
  getPeerName,
  type ImportedTrace,
  isNumericBallot,
  isPhase2Step,
} from '../trace.ts';
import {
  definiteFailure,
  failureIfComplete,
  type ImportedProperty,
  type LineCheckContext,
  type PropertyFailure,
} from './property.ts';
import {
  describeShortfall,
  findHighest,
  noteIgnoredReport,
  noteLatePromises,
  noteShortfall,
  noteSkippedPhase,
} from './proposalNotes.ts';
import {
  assumesOwnPromise,
  findOverriddenVote,
  findProposal,
  findSupport,
  isUnprepared,
  needsNoPromises,
  type Proposal,
  type Support,
  skipsPhase1OnPurpose,
  withEarlierPromises,
} from './proposals.ts';
import {
  citeLines,
  formatPeerNames,
  mentionBallot,
  mentionSlot,
  mentionValue,
  mentionVote,
} from './sentenceParts.ts';

export const uniqueBallotsProperty: ImportedProperty = {
  id: 'SD-number-unique',
  says: 'No two proposers ever use the same ballot.',
  when: 'before',
  check({ trace, step, ledger }) {
    const { act, from, position, ballot } = step;
    if ((act !== 'prepare' && act !== 'accept') || from === null || ballot === null) return null;
    const name = getPeerName(trace, from);
    if (!isNumericBallot(ballot) && ballot.server !== from)
      return sharedBallot(
        phrase`${name} uses ballot ${mentionBallot(ballot)}, which belongs to ${getPeerName(trace, ballot.server)}.`,
      );
    const owner = ledger.owner(ballot, position);
    if (!owner || owner.peer === from) return 'holds';
    return sharedBallot(
      phrase`${name} uses ballot ${mentionBallot(ballot)}${mentionSlot(trace, position)}, which ${getPeerName(trace, owner.peer)} also uses ${citeLines(trace, owner.line)}.`,
      owner.line,
    );
  },
};

/**
 * Creates the failure for a ballot that two proposers use. The failure says that this is safe if no
 * acceptor promises the same ballot twice. Two majorities share an acceptor, so only one of the
 * proposers can then complete phase 1.
 */
const sharedBallot = (sentence: Phrase, ...because: number[]): PropertyFailure => ({
  ...definiteFailure(sentence, ...because),
  exception: 'Sharing ballot numbers is safe if no acceptor ever promises the same number twice.',
});

export const oneValuePerBallotProperty: ImportedProperty = {
  id: oneValuePerBallot.id,
  says: oneValuePerBallot.says,
  when: 'before',
  check({ trace, step, ledger }) {
    const { position, ballot, value } = step;
    if (!isPhase2Step(step) || position === null || ballot === null || value === null) return null;
    const seen = ledger.at(position).ballots.get(formatImportedBallot(ballot))?.values;
    if (!seen || seen.size === 0 || seen.has(value)) return 'holds';
    const [other, line] = seen.entries().next().value as [string, number];
    return definiteFailure(
      phrase`Ballot ${mentionBallot(ballot)} carries ${mentionValue(value)}${mentionSlot(trace, position)}, but also ${mentionValue(other)} ${citeLines(trace, line)}.`,
      line,
    );
  },
};

const getFailure = (trace: ImportedTrace): typeof definiteFailure =>
  assumesOwnPromise(trace) ? definiteFailure : failureIfComplete;

export const promiseQuorumProperty: ImportedProperty = {
  id: 'SD-quorum-distinct',
  says: 'A proposer sends accept requests only after a majority of acceptors has promised its ballot.',
  when: 'before',
  comparesBallots: true,
  check(context) {
    const proposal = findProposal(context);
    const { trace, ledger, coverage } = context;
    if (!proposal) return null;
    const { promises, unseen } = proposal;
    if (promises.length >= ledger.majority) return noteLatePromises(context, proposal) ?? 'holds';
    if (promises.length + unseen >= ledger.majority || !ledger.isMajorityKnown) return 'untold';
    if (isUnprepared(context, proposal)) return noteSkippedPhase(context, proposal);
    if (skipsPhase1OnPurpose(context, proposal)) return null;
    if (needsNoPromises(context, proposal)) return noteShortfall(context, proposal);
    const { isSafe, reached } = findSupport(context, proposal);
    if (isSafe) return noteShortfall(context, proposal);
    // The value is what makes it unsafe, which the next property reports.
    if (reached >= ledger.majority) return null;
    const who =
      promises.length === 0
        ? 'no acceptor'
        : `only ${formatPeerNames(
            trace,
            promises.map(({ acceptor }) => acceptor),
          )}`;
    const hint = promises.length + 1 === ledger.majority ? hintAtOwnPromise(context, proposal) : '';
    const overridden = coverage.hasAllPromises === false && findOverriddenVote(context, proposal);
    const sentence = phrase`${describeProposal(context, proposal)}, but ${who} promised that ballot, and a majority is ${ledger.majority}.`;
    if (overridden && proposal.isFromVote)
      return failureIfComplete(
        phrase`${sentence} ${getPeerName(trace, overridden.acceptor)} had accepted ${mentionVote(overridden)} ${citeLines(trace, overridden.line)}. The log has no promise at all, although it is declared complete.`,
        overridden.line,
      );
    const logged = promises.filter(({ isAssumed }) => !isAssumed);
    const own = logged.length < promises.length ? ' That counts its own, unlogged promise.' : '';
    const failure = getFailure(trace)(
      phrase`${sentence}${hint}${own}`,
      ...logged.map(({ line }) => line),
    );
    return { ...failure, ...findCoveringException(context, proposal) };
  },
};

/**
 * Returns the condition under which a proposal with too few promises is still safe, if a majority
 * has promised its ballot for an earlier slot. Some leaders request a promise for one slot, and get
 * one for all later slots too. If that promise reports the votes in those slots, it is an ordinary
 * phase 1 for each of them.
 */
function findCoveringException(
  { trace, ledger, fullLedger }: LineCheckContext,
  { ballot, position, promises }: Proposal,
): Pick<PropertyFailure, 'exception'> {
  // Without a leader, the same ballot recurs in many instances by chance.
  if (!trace.hasSlotsInP1b && promises.length > 0) return {};
  const slots = [...(fullLedger ?? ledger).lowestPromisedSlots(ballot).values()];
  if (slots.filter((slot) => slot <= position).length < ledger.majority) return {};
  return {
    exception:
      'Using the promises for an earlier slot is safe if they cover all later slots too. In that case, log each as a p1b without a slot, and list all the votes of its acceptor.',
  };
}

/**
 * The property that a proposer adopts the value of the highest vote. The proposer may have learned
 * of votes in any way, so any majority may justify the value.
 */
export const adoptsHighestVoteProperty: ImportedProperty = {
  id: 'SD-P2c',
  says: 'A proposer proposes the value of the highest vote reported by its majority, and its own value only if there is none.',
  when: 'before',
  comparesBallots: true,
  check(context) {
    const proposal = findProposal(context);
    const { trace, ledger, coverage } = context;
    if (!proposal) return null;
    const { value, promises, unseen } = proposal;
    const hasQuorum = promises.length >= ledger.majority;
    const areVotesKnown = promises.every(
      ({ acceptor, votes }) =>
        votes !== null || (trace.shows === 'all' && coverage.logsVotes(acceptor)),
    );
    const mayLackLines = hasQuorum
      ? unseen > 0 || !areVotesKnown
      : promises.length + unseen >= ledger.majority;
    if (value === null || mayLackLines || !ledger.isMajorityKnown)
      return hasQuorum ? 'untold' : null;
    const support = findSupport(context, proposal);
    if (support.reached < ledger.majority) return null;
    if (support.isSafe) return noteIgnoredReport(context, proposal) ?? 'holds';
    if (needsNoPromises(context, proposal)) return 'holds';
    const early = withEarlierPromises(context, proposal);
    const failure = describeMissedVote(context, proposal, support);
    if (early.promises.length < ledger.majority)
      return {
        ...failure,
        causeLike: promiseQuorumProperty.id,
        ...findCoveringException(context, proposal),
      };
    // A vote is adopted only because its value may be chosen. See `findExcuse` for the case in
    // which it was chosen.
    return {
      ...failure,
      exception: 'Ignoring a vote is safe if the promises prove that it can no longer be chosen.',
    };
  },
};

/**
 * Returns the failure for a proposal that does not adopt an earlier vote. If the vote was reported
 * only after the proposal, the failure says that the proposer did not wait for the report, rather
 * than that it ignored the report.
 */
function describeMissedVote(
  context: LineCheckContext,
  proposal: Proposal,
  { reached, conflicts }: Support,
): PropertyFailure {
  const { trace, step, ledger } = context;
  const early = withEarlierPromises(context, proposal);
  const timely = conflicts.filter(({ line }) => trace.isMerged || line <= step.line);
  const reported = timely.filter(({ isReported }) => isReported);
  const highest = findHighest([reported, timely].find(({ length }) => length > 0) ?? conflicts);
  const verb = highest.isReported ? phrase`reported that it accepted` : phrase`accepted`;
  const report =
    highest.isReported && highest.isDecided
      ? phrase`reported that ${mentionValue(highest.value)} was chosen`
      : phrase`${verb} ${mentionVote(highest)}`;
  const evidence = phrase`${getPeerName(trace, highest.acceptor)} ${report} ${citeLines(trace, highest.line)}`;
  const lacksOne =
    reached < trace.voters.acceptors.length && reached - conflicts.length + 1 === ledger.majority;
  const shortfall = describeShortfall(context, early);
  const hasQuorum = early.promises.length >= ledger.majority;
  // A majority's promises in a log that is declared complete leave no reason to suspect a missing one.
  const isAccountedFor = hasQuorum && trace.shows === 'all';
  const hint = lacksOne && !isAccountedFor ? hintAtOwnPromise(context, proposal) : '';
  const objection =
    timely.length === 0
      ? phrase`it ${shortfall}. Only afterwards, ${evidence}.`
      : phrase`${evidence}.${hasQuorum ? '' : ` The proposal ${shortfall}.`}`;
  return getFailure(trace)(
    phrase`${describeProposal(context, proposal)}, although ${objection}${hint}`,
    highest.line,
  );
}

/**
 * Returns the phrase that describes a proposal, such as "S1 proposes x at 2.S1". If the line is a
 * vote, the ballot is the subject, because a vote does not show the proposer and its acceptor did
 * nothing wrong.
 */
function describeProposal(
  { trace, step, ledger }: LineCheckContext,
  { ballot, position, value, isFromVote }: Proposal,
): Phrase {
  const what = mentionValue(value);
  const place = mentionSlot(trace, position);
  if (isFromVote) return phrase`Ballot ${mentionBallot(ballot)} proposes ${what}${place}`;
  // A request to oneself may lack its sender, which the ballot's other requests then show.
  const proposer = step.from ?? ledger.owner(ballot, position)?.peer ?? ANONYMOUS_PROPOSER;
  const name = proposer === ANONYMOUS_PROPOSER ? 'A proposer' : getPeerName(trace, proposer);
  return phrase`${name} proposes ${what} at ${mentionBallot(ballot)}${place}`;
}

/**
 * Returns a sentence saying that the missing promise may be the proposer's unlogged promise to
 * itself. It is empty if the line is not a vote, or if the proposer is known and its promise is
 * logged or would not count.
 */
function hintAtOwnPromise(
  { trace, ledger }: LineCheckContext,
  { ballot, position, promises, isFromVote }: Proposal,
): string {
  const proposer = ledger.owner(ballot, position)?.peer ?? findNamedOwner(trace, ballot);
  const mayPromise = proposer === undefined || trace.voters.acceptors.includes(proposer);
  if (!isFromVote || !mayPromise || promises.some(({ acceptor }) => acceptor === proposer))
    return '';
  return ' One more promise could allow it, and that may be an unlogged call of the proposer to itself.';
}

/** The peer that a ballot such as "2.S3" or "2.alice" names. */
function findNamedOwner({ names }: ImportedTrace, ballot: Ballot): Address | undefined {
  if (!isNumericBallot(ballot)) return ballot.server;
  const text = formatImportedBallot(ballot);
  const index = names.indexOf(text.replace(/^\d+\W?/, ''));
  return index < 0 ? undefined : index + 1;
}
