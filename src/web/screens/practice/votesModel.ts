import { range } from 'd3-array';
import type { Frame } from '#coursework/practice/machines';
import { formatAcceptor } from '#coursework/practice/narration';
import type { Attempt, Reason } from '#coursework/practice/reasons';
import { VALUE_NAMES } from '#coursework/practice/series';
import {
  type BallotFormat,
  getBallots,
  getValues,
  type VoteTable,
} from '#coursework/practice/table';
import { type Phrase, phrase } from '#protocols/shared/phrase';
import { majoritySize } from '#protocols/shared/quorum';
import type { VoteCell, VotesModel, VoteValue } from '../../diagrams/votes/types.ts';

/**
 * The diagram has a row for every ballot number, even an unused one, as long as its highest ballot
 * is at most this. Otherwise only the used ballots get rows.
 */
const MAX_CONSECUTIVE_ROWS = 7;
const MIN_ROWS = 3;

export interface VotesOptions {
  readonly size: number;
  /**
   * The table of latest votes that the problem is about. Omit it to draw a run that has no target
   * table.
   */
  readonly table?: VoteTable;
  /**
   * The steps of the history that have been played so far. If they are omitted, the table of votes
   * is drawn as given.
   */
  readonly frames?: readonly Frame[] | undefined;
  /** Further ballots that get a row in the diagram, even if they have no votes yet. */
  readonly ballots?: readonly number[];
  readonly activeBallot?: number | undefined;
  /** Why the table of votes cannot occur. If this is given, the diagram illustrates it. */
  readonly reason?: Reason | null;
  /**
   * The case to draw, if the impossibility proof tries several places for a hidden (overwritten)
   * vote.
   */
  readonly attempt?: Attempt | undefined;
  /**
   * Called when the user clicks a cell. If it is given, the active ballot's cells become buttons.
   * If there is no active ballot, the cells that hold votes become buttons instead.
   */
  readonly onPick?: ((acceptor: number, ballot: number) => void) | undefined;
  /**
   * The acceptors that are selected in the active ballot's row, and what they are about to do, such
   * as promise or accept.
   */
  readonly selection?: {
    readonly acceptors: readonly number[];
    readonly verb: string;
    readonly value: string | undefined;
  };
  readonly formatBallot?: BallotFormat;
}

/**
 * Returns a value with the index of its colour. The usual values (Ann, Bob and Cat) keep their
 * colours from one problem to the next.
 */
export function toVoteValue(text: string, table: VoteTable = []): VoteValue {
  const others = getValues(table);
  const isUsual = others.every((other) => VALUE_NAMES.some((name) => name === other));
  const values: readonly string[] = isUsual ? VALUE_NAMES : others;
  return { text, styleIndex: values.indexOf(text) };
}

interface Content {
  readonly state: VoteCell['state'];
  readonly label: Phrase | string;
  readonly value?: string;
  /** Whether the cell's vote has been cast at this point, and so counts towards a majority. */
  readonly isCast?: boolean;
  readonly hasPromised?: boolean;
  readonly isLit?: boolean;
}

const EMPTY: Content = { state: 'empty', label: '' };
const ACCEPTED: Content = { state: 'accepted', label: phrase`accepted` };
const PROMISED = phrase`promised`;

function getHistoryContent(options: VotesOptions, ballot: number, acceptor: number): Content {
  const { table, frames } = options;
  const answered = (kind: string): Frame | undefined =>
    frames?.find(({ replies }) =>
      replies.some((it) => it.kind === kind && it.ballot === ballot && it.from === acceptor),
    );
  const cast = answered('accepted')?.proposal;
  const hasPromised = answered('promise') !== undefined;
  const latest = table ? table[acceptor] : frames?.at(-1)?.acceptors[acceptor]?.vote;
  const isLatest = latest?.ballot === ballot;
  if (cast) {
    const hidden = { state: 'hidden', label: table ? 'hidden' : 'replaced' } as const;
    return { ...(isLatest ? ACCEPTED : hidden), value: cast, isCast: true, hasPromised };
  }
  if (!isLatest) return hasPromised ? { state: 'promised', label: PROMISED, hasPromised } : EMPTY;
  const { value } = latest;
  return frames
    ? { state: 'pending', label: 'to come', value, hasPromised }
    : { ...ACCEPTED, value };
}

function getReasonContent(
  { table = [], attempt }: VotesOptions,
  reason: Reason,
  ballot: number,
  acceptor: number,
): Content {
  const obstacle = 'obstacle' in reason ? reason.obstacle : attempt?.obstacle;
  const isHere = (it: { ballot: number; acceptor: number }): boolean =>
    it.ballot === ballot && it.acceptor === acceptor;
  const vote = table[acceptor];
  const isLit = !attempt?.isContested && (obstacle?.higher.some(isHere) ?? false);
  if (vote?.ballot === ballot) {
    const { value } = vote;
    if (ballot === reason.ballot) return { state: 'impossible', label: 'impossible', value };
    if (ballot > reason.ballot) return { state: 'pending', label: 'later', value };
    if (ballot === obstacle?.ballot) return { state: 'impossible', label: 'blocked', value };
    return { ...ACCEPTED, value, isCast: true, isLit };
  }
  if (attempt && isHere(attempt.hidden))
    return { state: 'hidden', label: 'hidden', value: attempt.hidden.value, isLit: true };
  // The blocked vote's column shows the latest ballot in which a hidden vote could have had its
  // value.
  if (!obstacle || acceptor !== table.findIndex((it) => it?.ballot === obstacle.ballot))
    return EMPTY;
  const { value, latest } = obstacle;
  if (attempt)
    return attempt.isContested && ballot === attempt.hidden.ballot
      ? { state: 'pending', label: 'needed', value, isLit: true }
      : EMPTY;
  if (ballot === latest && !getBallots(table).includes(ballot))
    return { state: 'hidden', label: 'at best', value };
  return ballot > latest && ballot < obstacle.ballot
    ? { state: 'excluded', label: `not ${value}` }
    : EMPTY;
}

function getRowBallots(options: VotesOptions): number[] {
  const { table = [], frames = [], ballots = [], reason } = options;
  const used = [
    ...getBallots(table),
    ...ballots,
    ...frames.flatMap(({ step }) => step.ballot ?? []),
    ...(reason?.kind === 'outranked' ? [reason.obstacle.latest] : []),
    ...(reason?.kind === 'conflict' ? reason.attempts.map(({ hidden }) => hidden.ballot) : []),
  ];
  const highest = Math.max(MIN_ROWS, ...used);
  return range(highest)
    .map((i) => i + 1)
    .filter((ballot) => highest <= MAX_CONSECUTIVE_ROWS || used.includes(ballot));
}

export function buildVotesModel(
  options: VotesOptions,
  format: (text: Phrase) => string,
): VotesModel {
  const { size, table, reason, activeBallot, onPick, selection, formatBallot = String } = options;
  const chosen: string[] = [];
  const rows = getRowBallots(options).map((ballot) => {
    const contents = range(size).map((acceptor) =>
      reason
        ? getReasonContent(options, reason, ballot, acceptor)
        : getHistoryContent(options, ballot, acceptor),
    );
    const cast = contents.filter(({ isCast }) => isCast);
    const winner = cast.length >= majoritySize(size) ? cast[0]?.value : undefined;
    if (winner) chosen.push(format(phrase`${winner} is chosen in ballot ${formatBallot(ballot)}`));
    const isActive = ballot === activeBallot;
    const cells = contents.map((content, acceptor): VoteCell => {
      const { state, value, isCast = false, hasPromised = false, isLit = false } = content;
      const isSelected = isActive ? selection?.acceptors.includes(acceptor) : undefined;
      // A promise has no value, so its cell keeps the one that the table asks for.
      const chip = isSelected ? (selection?.value ?? value) : value;
      const label =
        isActive && selection ? `${selection.verb}${isSelected ? 's' : '?'}` : content.label;
      const name = `${formatAcceptor(acceptor)}, ballot ${formatBallot(ballot)}${value ? `, ${value}` : ''}`;
      return {
        state,
        value: chip ? toVoteValue(chip, table) : null,
        label: typeof label === 'string' ? label : format(label),
        hasPromised,
        isChosen: winner !== undefined && isCast,
        isLit,
        pick: onPick && (activeBallot ? isActive : value) ? { name, isSelected } : null,
      };
    });
    return { ballot, label: formatBallot(ballot), isActive, cells };
  });
  const hasHiddenVote = rows.some(({ cells }) => cells.some(({ state }) => state === 'hidden'));
  return {
    acceptors: range(size).map(formatAcceptor),
    rows,
    chosen,
    note: table && hasHiddenVote ? 'A later vote hides an earlier one.' : '',
    promisedLabel: format(PROMISED),
  };
}
