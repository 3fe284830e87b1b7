import type { SnapshotId } from '#simulator/history';
import type { Run } from '../scenario/run.ts';
import type { RecordedCaption, RecordedQuestion } from '../scenario/sharing/record/scriptWriter.ts';
import type { Branch } from './branch.ts';

/**
 * The position of a slide or question in a lesson that is being edited. `order` sorts the slides
 * and questions that have the same event index.
 */
export interface DraftPosition {
  readonly eventIndex: number;
  readonly order: number;
}

export type DraftSlide = RecordedCaption & DraftPosition;

export type DraftQuestion = RecordedQuestion & DraftPosition;

/** The current branch of a run, with the slides and questions that the lesson editor needs. */
export interface CaptionedBranch {
  readonly run: Run;
  /** The slides of the scenario's script that this branch has reached, without the user's edits. */
  readonly slides: readonly DraftSlide[];
  readonly questions: readonly DraftQuestion[];
  idAt(eventIndex: number): SnapshotId | undefined;
}

export function toCaptionedBranch(branch: Branch): CaptionedBranch {
  const { run, slides, slideEventIndexes, questionEventIndexes, idAt } = branch;
  const captioned = slideEventIndexes.flatMap((eventIndex, i) => {
    const order = slides[i]?.step ?? -1;
    const step = run.scenario.script[order];
    if (step?.verb !== 'say') return [];
    // A caption's expectation holds only for the script's own run.
    const { expect: _claim, ...say } = step.arg;
    return [{ ...say, order, eventIndex }];
  });
  const questions = branch.questions.flatMap(({ step: order, ...ask }, i) => {
    const eventIndex = questionEventIndexes[i];
    return eventIndex === undefined ? [] : [{ ...ask, order, eventIndex }];
  });
  return { run, slides: captioned, questions, idAt };
}
