import { group } from 'd3-array';
import {
  formatImportedBallot,
  getLineNumberInFile,
  getPeerName,
  type ImportedBallot,
  type ImportedStep,
  type ImportedTrace,
} from '#coursework/lab-checker/trace';
import type { CheckedRun } from '#coursework/lab-checker/verdict/verdictText';
import { compareBallots, isSameBallot } from '#protocols/shared/ballot';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { formatThousands } from '#protocols/shared/ruleText';
import type { VoteCell, VoteRow, VotesModel } from '../../../diagrams/votes/types.ts';
import type { ShortNames } from './shortNames.ts';
import { describeReport } from './traceViewModel.ts';

/**
 * The usual maximum number of rows in the votes diagram. Rows that a violation's proof needs are
 * drawn even if there are more.
 */
const MAX_ROWS = 3;

/**
 * The wording for log events in which a peer may lose its state. They have no cell in the votes
 * diagram, but may explain why a promise or a vote is gone.
 */
const STATE_LOSSES: Partial<Record<ImportedStep['act'], string>> = {
  forget: 'forgets its state',
  crash: 'crashes',
  restart: 'restarts',
};

export interface VotesExcerpt {
  readonly slot: number;
  /**
   * The steps to draw from: those in this slot and those that concern all slots, up to the last
   * line that the diagram covers.
   */
  readonly steps: readonly ImportedStep[];
  /**
   * The steps that prove the violation being explained, if any. They determine which ballots are
   * drawn.
   */
  readonly proof: readonly ImportedStep[];
  readonly selected: ImportedStep | undefined;
  /** The step that breaks a Paxos rule, with the label to show on it in the diagram. */
  readonly mark:
    | { readonly step: ImportedStep; readonly text: string; readonly isAboutAcceptor: boolean }
    | undefined;
}

export const isInVotesDiagram = ({ act, ballot }: ImportedStep): boolean =>
  ballot !== null && (act === 'promise' || act === 'accept' || act === 'accepted');

export const isDecision = ({ act, value }: ImportedStep): boolean =>
  (act === 'decide' || act === 'decided') && value !== null;

/**
 * Builds the votes diagram for one slot of an imported log. Each promise and vote is shown with its
 * line number. A ballot that has several values gets a row for each.
 */
export function buildTraceVotes(
  { trace, checkResult }: CheckedRun,
  names: ShortNames,
  { slot, steps, proof, selected, mark }: VotesExcerpt,
  format: (text: PhraseOrString) => string,
): VotesModel {
  const cite = ({ line }: ImportedStep) => `${trace.unit}\u00a0${getLineNumberInFile(trace, line)}`;
  const wanted = [mark?.step, ...proof, selected].filter((step) => step !== undefined);
  const allRows = listRows(steps);
  const rows = selectRows(allRows, wanted, proof.length > 0);
  const acceptors = listAcceptors(trace, rows);
  const choices = checkResult.chosen.filter(({ position }) => position === slot);
  const chosen: string[] = [];

  function buildRow({ ballot, value, steps: own }: Row, index: number): VoteRow {
    function find(act: ImportedStep['act'], acceptor?: number): ImportedStep | undefined {
      const fits = (it: ImportedStep) => it.act === act && (acceptor ?? it.from) === it.from;
      return wanted.find((it) => fits(it) && own.includes(it)) ?? own.find(fits);
    }
    const chip = value === null ? null : names.value(value);
    const isChosen = choices.some(
      (it) =>
        it.value === value &&
        isSameBallot(it.ballot, ballot) &&
        it.acceptors.every((acceptor) => find('accepted', acceptor)),
    );
    if (isChosen)
      chosen.push(format(phrase`${chip?.text ?? ''} is chosen in ballot ${names.ballot(ballot)}`));
    const cells = acceptors.map((acceptor): VoteCell => {
      const [promise, vote] = [find('promise', acceptor), find('accepted', acceptor)];
      const report = promise && describeReport(promise, slot, names);
      // The promises of the lowest ballot rarely matter.
      const isShown = promise && (index > 0 || proof.length === 0 || wanted.includes(promise));
      return {
        state: vote ? 'accepted' : promise ? 'promised' : 'empty',
        value: vote ? chip : null,
        label: vote ? `accepted, ${cite(vote)}` : promise ? `promised, ${cite(promise)}` : '',
        report: isShown
          ? vote
            ? `${report ?? 'promised'}, ${cite(promise)}`
            : (report ?? '')
          : '',
        mark: mark?.isAboutAcceptor && [promise, vote].includes(mark.step) ? mark.text : undefined,
        hasPromised: false,
        isChosen: isChosen && vote !== undefined && trace.voters.acceptors.includes(acceptor),
        isLit: selected !== undefined && [promise, vote].includes(selected),
        pick: null,
      };
    });
    // If the accept request was not logged, a wrong proposal is visible only in a vote for it.
    const isMarked = mark && !mark.isAboutAcceptor && own.includes(mark.step);
    const request = isMarked ? mark.step : find('accept');
    return {
      ballot: index,
      label: names.ballot(ballot),
      isActive: false,
      cells,
      proposal: request && {
        value: chip,
        label: `${request.act === 'accept' ? 'proposed,' : 'seen on'} ${cite(request)}`,
        mark: isMarked ? mark.text : undefined,
      },
    };
  }

  const countBallots = (list: readonly Row[]) => new Set(list.map(({ ballot }) => ballot)).size;
  const omitted = countBallots(allRows) - countBallots(rows);
  const decisions = [...new Set(wanted)].filter(isDecision).map((step) => {
    const { text } = names.value(step.value as string);
    return format(phrase`${getPeerName(trace, step.peer)} decides ${text} on ${cite(step)}.`);
  });
  const losses = proof.flatMap((step) => {
    const verb = STATE_LOSSES[step.act];
    return verb ? `${getPeerName(trace, step.peer)} ${verb} on ${cite(step)}.` : [];
  });
  const omission = `${formatThousands(omitted)} other ${omitted === 1 ? 'ballot is' : 'ballots are'} left out.`;
  return {
    acceptors: acceptors.map(
      (id) => `${names.peer(id)}${trace.isFromZero ? ` (peer\u00a0${id - 1})` : ''}`,
    ),
    rows: rows.map(buildRow),
    chosen,
    note: [...decisions, ...losses, ...(omitted > 0 ? [omission] : [])].join(' '),
    promisedLabel: '',
  };
}

interface Row {
  readonly ballot: ImportedBallot;
  readonly value: string | null;
  readonly steps: readonly ImportedStep[];
}

/**
 * Groups the steps into the rows of the votes diagram, one for each ballot and value. As in the
 * checker, a step without a value is assigned to the first value of its ballot.
 */
function listRows(steps: readonly ImportedStep[]): Row[] {
  const ballotOf = (step: ImportedStep) => step.ballot as ImportedBallot;
  const ballots = group(steps.filter(isInVotesDiagram), (it) => formatImportedBallot(ballotOf(it)));
  return [...ballots.values()]
    .flatMap((all) => {
      const ballot = ballotOf(all[0] as ImportedStep);
      const getValue = ({ act, value }: ImportedStep) => (act === 'promise' ? null : value);
      const first = all.map(getValue).find((value) => value !== null) ?? null;
      const byValue = group(all, (step) => getValue(step) ?? first);
      return [...byValue].map(([value, own]) => ({ ballot, value, steps: own }));
    })
    .sort((a, b) => compareBallots(a.ballot, b.ballot));
}

/**
 * Chooses which rows of the votes diagram to draw. Rows that contain a `wanted` step come first.
 * Any remaining places go to the latest rows, preferring those with a value. A proof with too many
 * rows shows only the wanted ones.
 */
function selectRows(
  rows: readonly Row[],
  wanted: readonly ImportedStep[],
  isProof: boolean,
): Row[] {
  const needed = rows.filter(({ steps }) => steps.some((step) => wanted.includes(step)));
  const latest = rows.toReversed();
  const byPriority = new Set([...needed, ...latest.filter((it) => it.value !== null), ...latest]);
  const isProofOnly = isProof && needed.length > 0 && rows.length > MAX_ROWS;
  const kept = isProofOnly ? needed : [...byPriority].slice(0, MAX_ROWS);
  return rows.filter((row) => kept.includes(row));
}

/**
 * Returns the peers that get a column in the votes diagram: the acceptors, plus any other peer that
 * promised or voted.
 */
function listAcceptors({ voters }: ImportedTrace, rows: readonly Row[]): number[] {
  const answering = rows.flatMap(({ steps }) =>
    steps.flatMap(({ act, from }) => (act === 'accept' || from === null ? [] : from)),
  );
  return [...new Set([...voters.acceptors, ...answering])].sort((a, b) => a - b);
}
