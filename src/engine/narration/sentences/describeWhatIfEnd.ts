import { getSlotFacts } from '#protocols/api/historyVariables';
import { formatBallot } from '#protocols/shared/ballot';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { formatList, formatValue, nameNewValue } from '#protocols/shared/ruleText';
import type { Branch } from '../../history/branch.ts';
import type { Action } from '../../history/externalEvents.ts';
import type { TracedMessage } from '../../history/runTrace.ts';
import { getMainViolation } from '../../safety/mainViolation.ts';
import { isBeforePaxos } from '../../scenario/course/isBeforePaxos.ts';
import type { MessagePattern } from '../../scenario/format/index.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { matchesMessage } from '../../scenario/stepEvents.ts';
import { getHighestSlot } from '../../snapshot/logCells.ts';
import { describeProgressObstacle, isOrAre } from '../../snapshot/obstacles.ts';
import { explainRun } from '../facts/explainRun.ts';
import { getOutcomeScope } from '../facts/focus/outcomeScope.ts';
import { describeOutcome } from './outcome.ts';
import { describeAnswer, describeProposalResult } from './outcomes/answers.ts';
import { describeReadiness } from './outcomes/readiness.ts';
import { toSentence } from './toSentence.ts';
import { describeViolation } from './violationSummaries.ts';

/**
 * Returns the caption that answers a slide's "What if …?" by describing the outcome of the user's
 * actions.
 * @param hidden patterns for the messages that the slide does not show
 */
export function describeWhatIfEnd(
  branch: Branch,
  actions: readonly Action[],
  hidden: readonly MessagePattern[],
): PhraseOrString {
  const { trace, eventIndex, snapshot, run, departures } = branch;
  if (isBeforePaxos(run.scenario)) return describeLoneDecisions(snapshot);
  const leftAt = departures[0] ?? eventIndex;
  const violation = getMainViolation(snapshot.violations.filter(({ step }) => step >= leftAt));
  if (violation) return describeViolation(violation, snapshot.protocol);
  const obstacle = describeProgressObstacle(snapshot);
  if (obstacle) return obstacle;
  const unexplained = describeChoiceWithHiddenPhase1(branch, leftAt, hidden);
  if (unexplained) return unexplained;

  const cursor = { trace, eventIndex, snapshot, records: branch };
  // The script's own faults have been explained by its slides.
  const faults = actions.filter((action) => trace.actions.includes(action.eventIndex));
  const scope = getOutcomeScope({ ...cursor, ...explainRun(cursor), actions: faults }, run, leftAt);
  return (
    describeOutcome(scope)?.text ??
    toSentence(
      (describeProposalResult(scope) ?? describeAnswer(scope) ?? describeReadiness(scope)).text,
    )
  );
}

/**
 * If the slide hides the winning ballot's promises, returns a caption that says only which value
 * was chosen, because the usual explanation depends on those promises. Otherwise returns null.
 */
function describeChoiceWithHiddenPhase1(
  { trace, snapshot }: Branch,
  leftAt: number,
  hidden: readonly MessagePattern[],
): PhraseOrString | null {
  const [choice] = getSlotFacts(snapshot.facts, 0).chosen;
  const isAboutOneValue = snapshot.world.clerks.length === 0 && getHighestSlot(snapshot) === 0;
  if (!choice || !isAboutOneValue) return null;
  const ballot = formatBallot(choice.ballot);
  const promises = trace.messages.filter((one) => matchesMessage(one, { kind: 'promise', ballot }));
  const isHidden = (one: TracedMessage): boolean =>
    one.sentEventIndex < leftAt && hidden.some((pattern) => matchesMessage(one, pattern));
  if (promises.length === 0 || !promises.every(isHidden)) return null;
  return toSentence(
    phrase`${nameNewValue(choice.value)} was chosen in ballot ${ballot}, and that stands`,
  );
}

function describeLoneDecisions({ facts }: Snapshot): PhraseOrString {
  const values = new Set(
    getSlotFacts(facts, 0).learned.map(({ value }) => `“${formatValue(value)}”`),
  );
  if (values.size === 0) return phrase`Nothing is decided.`;
  return phrase`${formatList([...values])} ${isOrAre(values.size)} decided.`;
}
