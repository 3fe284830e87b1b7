import { getMainViolation } from '../../check/mainViolation';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatList, formatValue } from '../../paxos/ruleText';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import type { Branch } from '../../run/history/branch';
import type { Action } from '../../run/history/externalEvents';
import { describeProgressObstacle, isOrAre } from '../../run/snapshot/obstacles';
import { isBeforePaxos } from '../../scenario/course/isBeforePaxos';
import type { Snapshot } from '../../scenario/run';
import { explainRun } from '../facts/explainRun';
import { getOutcomeScope } from '../facts/outcomeScope';
import { describeOutcome } from './outcome';
import { describeAnswer, describeProposalResult } from './outcomes/answers';
import { describeReadiness } from './outcomes/readiness';
import { toSentence } from './toSentence';
import { describeViolation } from './violationSummaries';

/** The answer to a slide's "What if …?". It is the sandbox's outcome of what followed the actions. */
export function describeWhatIfEnd(branch: Branch, actions: readonly Action[]): PhraseOrString {
  const { trace, eventIndex, snapshot, run, departures } = branch;
  if (isBeforePaxos(run.scenario)) return describeLoneDecisions(snapshot);
  const leftAt = departures[0] ?? eventIndex;
  const violation = getMainViolation(snapshot.violations.filter(({ step }) => step >= leftAt));
  if (violation) return describeViolation(violation, snapshot.protocol);
  const obstacle = describeProgressObstacle(snapshot);
  if (obstacle) return obstacle;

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

function describeLoneDecisions({ facts }: Snapshot): PhraseOrString {
  const values = new Set(
    getSlotFacts(facts, 0).learned.map(({ value }) => `“${formatValue(value)}”`),
  );
  if (values.size === 0) return phrase`Nothing is decided.`;
  return phrase`${formatList([...values])} ${isOrAre(values.size)} decided.`;
}
