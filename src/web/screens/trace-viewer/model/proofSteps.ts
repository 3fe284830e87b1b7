import type { ImportedBallot, ImportedStep } from '#coursework/lab-checker/trace';
import { getAdvice } from '#coursework/lab-checker/verdict/advice';
import {
  ABOUT_CHOSEN_VALUES,
  type Finding,
  listMentionedValues,
  listViolations,
} from '#coursework/lab-checker/verdict/finding';
import { findStateLosses } from '#coursework/lab-checker/verdict/likelyCause';
import type { CheckedRun } from '#coursework/lab-checker/verdict/verdictText';
import { isSameBallot } from '#protocols/shared/ballot';
import { findStepsCitedIn } from './citations.ts';
import { filterSteps, getCitedSteps, type StepIndex } from './stepFilters.ts';
import { isRequestFor } from './traceViewModel.ts';

/**
 * Returns the indexes of the steps that prove a violation. These are the lines that the violation
 * and its likely cause cite, plus the promises and votes that support the explanation.
 */
export function findProofSteps(run: CheckedRun, index: StepIndex, finding: Finding): number[] {
  const { trace, checkResult } = run;
  const { slot } = finding;
  const violations = listViolations(finding);
  const stepAt = (i: number) => trace.steps[i] as ImportedStep;
  const proof = new Set(violations.flatMap((it) => getCitedSteps(trace, it)));
  for (const step of findStepsCitedIn(trace, getAdvice(run, finding).cause, slot)) proof.add(step);
  const inSlot = slot === null ? [] : filterSteps(index, { type: 'slot', slot });

  /**
   * Adds a ballot's promises or votes to the proof. It adds only one line for each acceptor, even
   * if both the sending and the receipt were logged.
   */
  function addReplies(
    act: 'promise' | 'accepted',
    ballot: ImportedBallot,
    value?: string,
    last = Infinity,
  ) {
    const isReply = (i: number) => {
      const step = stepAt(i);
      const hasValue = value === undefined || (step.value ?? value) === value;
      const isHere = (step.position ?? slot) === slot;
      return step.act === act && isHere && isSameBallot(step.ballot, ballot) && hasValue;
    };
    const seen = new Set([...proof].filter(isReply).map((i) => stepAt(i).from));
    for (const i of inSlot)
      if (i <= last && isReply(i) && !seen.has(stepAt(i).from)) {
        seen.add(stepAt(i).from);
        proof.add(i);
      }
  }

  for (const violation of violations) {
    const { ballot } = stepAt(violation.step);
    for (const step of findStateLosses(trace, violation)) proof.add(trace.steps.indexOf(step));
    if (violation.property === 'SD-P2c' && ballot)
      addReplies('promise', ballot, undefined, violation.step);
    if (!ABOUT_CHOSEN_VALUES.includes(violation.property)) continue;
    const lines = [violation.line, ...violation.because];
    const values = listMentionedValues([violation]);
    for (const { position, line, ballot, value } of checkResult.chosen) {
      if (position !== slot || !lines.includes(line) || !values.includes(value)) continue;
      const last = inSlot.findLast((i) => stepAt(i).line === line);
      addReplies('accepted', ballot, value, last);
    }
  }
  // A vote without a value needs its request.
  for (const vote of [...proof].map(stepAt)) {
    if (vote.act !== 'accepted' || vote.value !== null || vote.position !== slot) continue;
    const isRequest = (i: number) => isRequestFor(vote, stepAt(i));
    const request = [...proof].find(isRequest) ?? inSlot.find(isRequest);
    if (request !== undefined) proof.add(request);
  }
  return [...proof].sort((a, b) => a - b);
}
