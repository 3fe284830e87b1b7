import { describeStuckCall } from '#coursework/lab-checker/histories/describeStuckCall';
import { type History, parseHistory } from '#coursework/lab-checker/histories/parseHistory';
import {
  checkLinearizability,
  type LinearizabilityResult,
} from '#engine/safety/linearizability/check';
import type { Problem } from '#engine/session/state/state';
import type { LinearizationPoint } from '#protocols/api/callHistory';
import { formatThousands } from '#protocols/shared/ruleText';
import { buildCallDiagram, type CallDiagramModel } from './callDiagramModel.ts';

/** The linearizability verdict for a client history, and the calls to draw. */
export interface OpenedHistory extends CallDiagramModel {
  readonly type: 'history';
  readonly verdict: LinearizabilityResult['verdict'];
  readonly title: string;
  readonly reason: string;
}

export type OpenHistoryResult = { readonly history: OpenedHistory } | { readonly problem: Problem };

/**
 * The step limit for checking an imported history for linearizability. It is enough for thousands
 * of calls without blocking the page for long.
 */
const MAX_SEARCH_STEPS = 1_000_000;

/** Parses an untrusted client history and checks it for linearizability. */
export function openHistory(text: string): OpenHistoryResult {
  const read = parseHistory(text);
  if (!read.ok) return { problem: { title: 'This history cannot be opened', reason: read.reason } };
  const { operations } = read;
  const answer = checkLinearizability(operations, { steps: MAX_SEARCH_STEPS });
  const stuck = answer.verdict === 'not linearizable' ? answer.stuck : null;
  const diagram = buildCallDiagram(operations, stuck, orderOf(answer));
  const { verdict } = answer;
  return {
    history: {
      type: 'history',
      verdict,
      ...describeVerdict(answer, read),
      ...diagram,
    },
  };
}

function describeVerdict(answer: LinearizabilityResult, history: History) {
  const { operations } = history;
  const isOne = operations.length === 1;
  const calls = isOne ? '1 call' : `${formatThousands(operations.length)} calls`;
  const were = isOne ? 'was' : 'were';
  switch (answer.verdict) {
    case 'linearizable':
      if (operations.length === 0)
        return {
          title: 'This history is empty',
          reason: 'No call took effect, so there was nothing to check.',
        };
      return { title: 'This history is linearizable', reason: `${calls} ${were} checked.` };
    case 'unknown':
      return {
        title: 'This history is too hard to check',
        reason: `Key ${JSON.stringify(answer.key)}: the search ran out of ${answer.ranOutOf}.`,
      };
    case 'not linearizable':
      return {
        title: 'This history is not linearizable',
        reason: `${describeStuckCall(answer, history)}. ${calls} ${were} read.`,
      };
  }
}

function orderOf(answer: LinearizabilityResult): readonly LinearizationPoint[] {
  if (answer.verdict === 'linearizable') return answer.order;
  return answer.verdict === 'unknown' ? [] : answer.prefix;
}
