import { type ClusterSettings, type Condition, decodeScenario } from '../format';
import { PATH_DEPENDENT_KEYS } from '../format/conditionSchema';

export type ConditionParseResult =
  | { readonly condition: Condition }
  /** An error for the user. `place` points into the condition and is empty for the whole of it. */
  | { readonly place: string; readonly reason: string };

/**
 * Parses a condition typed by the user, written as after `expect` in a scenario file. Uses the
 * scenario schema, so both accept the same syntax.
 */
export function parseCondition(text: string, cluster: ClusterSettings): ConditionParseResult {
  const { protocol, peers, clerks } = cluster;
  const jsonError = getJsonError(text);
  if (jsonError !== null) return { place: '', reason: jsonError };
  const head = JSON.stringify({ protocol, peers, clerks });
  const decoded = decodeScenario(
    `{"format":"paxoscope/1","title":"A condition","cluster":${head},"script":[{"expect":${text}}]}`,
  );
  if (!decoded.ok) {
    const place = decoded.pointer.replace(/^\/script\/0(\/expect)?/, '');
    return { place, reason: decoded.reason };
  }
  const step = decoded.scenario.script[0];
  if (step?.verb !== 'expect') return { place: '', reason: 'expected one condition' };
  if (isViolationCondition(step.arg)) return { condition: step.arg };
  const counted = PATH_DEPENDENT_KEYS.find((key) => usesKey(step.arg, key));
  if (counted)
    return {
      place: '',
      reason: `"${counted}" depends on the path to a state, but a search checks only states`,
    };
  return { condition: step.arg };
}

/**
 * Whether the condition only names a violated property. That can be searched for, because steps are
 * checked.
 */
export function isViolationCondition(
  condition: Condition,
): condition is { readonly violated: string } {
  return condition.violated !== undefined && Object.keys(condition).length === 1;
}

/** Returns null for valid JSON. */
function getJsonError(text: string): string | null {
  try {
    JSON.parse(text);
    return null;
  } catch (error) {
    return `this is not JSON: ${error instanceof Error ? error.message : String(error)}`;
  }
}

function usesKey(condition: Condition, key: keyof Condition): boolean {
  const { all = [], any = [], not } = condition;
  const inner = [...all, ...any, ...(not ? [not] : [])];
  return condition[key] !== undefined || inner.some((part) => usesKey(part, key));
}
