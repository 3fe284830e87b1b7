import type { ClusterSettings } from '#protocols/api/settings';
import { getPresenter } from '#protocols/registry/presenters';
import { type Ballot, compareBallots, formatBallot } from '#protocols/shared/ballot';
import type { LineValueKind, RuleBranch } from '#protocols/shared/pseudocode';
import type { Value } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import type { Address } from '#simulator/address';
import { formatAddress } from '#simulator/address';
import type { Snapshot } from '../../scenario/run.ts';
import { getServerContext, getServerView } from '../../snapshot/serverView.ts';

/**
 * The annotation that the *Inspector* shows beside a line of pseudo-code, such as the ballots that
 * the line compared.
 */
export interface LineValue {
  readonly text: string;
  /** A Paxos value that is shown as a coloured badge after the text. */
  readonly value?: Value;
  /** The result of the comparison, if the text is one. */
  readonly holds?: boolean;
}

/**
 * The data that a protocol rule reports when it fires, from which the annotations beside its
 * pseudo-code are built. All protocols use the same field names.
 */
export interface LineFacts {
  readonly from?: Address;
  readonly ballot?: Ballot | null;
  readonly promised?: Ballot | null;
  readonly higher?: Ballot;
  /** The value that the rule replaced: a ballot, a vote or a slot number. */
  readonly before?: unknown;
  readonly count?: number;
  readonly majority?: number;
  readonly vote?: Vote | null;
  readonly highest?: Vote | null;
  readonly reported?: Ballot;
  readonly value?: Value | null;
  readonly slot?: number | null;
  readonly seq?: number;
  readonly bound?: number;
  readonly min?: number;
  readonly last?: number;
}

export interface LineContext {
  readonly server: Address;
  readonly after: Snapshot;
  readonly settings: ClusterSettings;
  /**
   * Whether to show only the line's operands and not its result, because a bug has changed what the
   * line does with them.
   */
  readonly hasOnlyOperands: boolean;
  /** The branches of the pseudo-code that the line's rule took. */
  readonly branches: readonly RuleBranch[];
}

type Describe = (facts: LineFacts, context: LineContext) => LineValue | null;

/**
 * Returns the ballot that the acceptor had promised at the moment when it compared an incoming
 * ballot.
 */
function getEarlierPromise(facts: LineFacts, { after, server }: LineContext): Ballot | null {
  if (facts.promised !== undefined) return facts.promised;
  // With a leader, a vote leaves the promise as it is.
  if (typeof facts.slot === 'number') return getServerView(after, server, facts.slot).promised;
  const isRepeatedPromise = facts.before === undefined;
  return (isRepeatedPromise ? facts.ballot : facts.before) as Ballot | null;
}

const nameBallot = (ballot: Ballot | null): string => (ballot ? formatBallot(ballot) : 'none');

function compareWithPromise(sign: string, isMet: (order: number) => boolean): Describe {
  return (facts, context) => {
    const { ballot = null } = facts;
    const promised = getEarlierPromise(facts, context);
    if (context.hasOnlyOperands)
      return { text: `ballot ${nameBallot(ballot)}, promised ${nameBallot(promised)}` };
    return {
      text: `${nameBallot(ballot)} ${sign} ${nameBallot(promised)}`,
      holds: isMet(compareBallots(ballot, promised)),
    };
  };
}

function describeHigherBallot(
  { ballot, higher, before }: LineFacts,
  { hasOnlyOperands }: LineContext,
): LineValue | null {
  if (!ballot) return null;
  // A leader compares with its own ballot, and a follower with the highest that it had seen.
  const operands = higher ? [higher, ballot] : [ballot, before as Ballot | null];
  const [heard, held] = operands.map(nameBallot);
  return { text: hasOnlyOperands ? `heard ${heard}, had ${held}` : `${heard} > ${held}` };
}

function describeMajority(
  { count, majority }: LineFacts,
  { hasOnlyOperands, branches }: LineContext,
): LineValue | null {
  if (count === undefined || majority === undefined) return null;
  if (hasOnlyOperands) return { text: `has ${count}, needs ${majority}` };
  // A majority had already been reached before this reply, so the rest of the line's condition
  // fails.
  if (branches.includes('late')) return { text: `${count} ≥ ${majority}, but late`, holds: false };
  return { text: `${count} ≥ ${majority}`, holds: count >= majority };
}

function describeRejection(
  { from, promised }: LineFacts,
  { branches }: LineContext,
): LineValue | null {
  if (!from || !promised) return null;
  const text = `${formatAddress(from)} has ${formatBallot(promised)}`;
  return { text, holds: !branches.includes('too few') };
}

function describeMin(
  _: LineFacts,
  { after, server, settings, hasOnlyOperands }: LineContext,
): LineValue | null {
  const { heardProgress } = getPresenter(after.protocol).log.describeGarbageCollection(
    getServerContext(after, server),
    settings,
  );
  if (heardProgress.length === 0) return null;
  const heard = heardProgress.map(({ slot }) => slot ?? -1);
  const lowest = Math.min(...heard);
  const text = hasOnlyOperands ? `Done ${heard.join(', ')}` : `${lowest} + 1 = ${lowest + 1}`;
  return { text: text.replaceAll('-', '−') };
}

function describeVote(
  ballot: Ballot | null | undefined,
  value: Value | null | undefined,
): LineValue | null {
  return ballot && typeof value === 'string' ? { text: formatBallot(ballot), value } : null;
}

const DESCRIPTIONS: Readonly<Record<LineValueKind, Describe>> = {
  'ballot > promised': compareWithPromise('>', (order) => order > 0),
  'ballot ≥ promised': compareWithPromise('≥', (order) => order >= 0),
  'ballot = promised': compareWithPromise('=', (order) => order === 0),
  'higher ballot': describeHigherBallot,
  majority: describeMajority,
  counted: ({ count }) => (count === undefined ? { text: 'not counted' } : null),
  'any vote': ({ highest }, { hasOnlyOperands }) =>
    hasOnlyOperands ? null : { text: '', holds: Boolean(highest) },
  'adopted vote': ({ highest, reported, value }) =>
    describeVote(highest?.ballot ?? reported, value),
  'reported vote': ({ vote }) => describeVote(vote?.ballot, vote?.value) ?? { text: 'no vote' },
  rejection: describeRejection,
  ballot: ({ ballot }, { hasOnlyOperands }) =>
    ballot && !hasOnlyOperands ? { text: formatBallot(ballot) } : null,
  value: ({ value }) => (typeof value === 'string' ? { text: '', value } : null),
  vote: ({ ballot, value }) => describeVote(ballot, value),
  entry: ({ slot, value }) =>
    typeof value === 'string' && slot ? { text: `slot ${slot}:`, value } : null,
  sender: ({ from }) => (from ? { text: `to ${formatAddress(from)}` } : null),
  done: ({ seq }) => ({ text: `Done ${seq}` }),
  'all applied': ({ bound }) => (bound ? { text: `up to ${bound}` } : null),
  min: describeMin,
  forgotten: ({ min = 0, last = min - 1 }) => ({ text: `up to ${last}` }),
};

/**
 * Returns the annotation to show beside a line of pseudo-code, or null if there is none.
 * @param facts the data of the rule that ran the line, or undefined if the line did not run. In
 *   that case, only the line that computes the garbage-collection point (Min) has an annotation.
 */
export function getLineValue(
  kind: LineValueKind,
  facts: LineFacts | undefined,
  context: LineContext,
): LineValue | null {
  return facts || kind === 'min' ? DESCRIPTIONS[kind](facts ?? {}, context) : null;
}
