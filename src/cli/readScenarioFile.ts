import { decodeScenario, type Scenario } from '#engine/scenario/format/index';
import { formatParseError } from '#engine/scenario/format/parseError';
import { findScenarioError } from '#engine/scenario/run';
import { readText } from './readText.ts';

/** Returns the scenario, or an error message with the location and reason. */
export function readScenarioFile(file: string): Scenario | string {
  const read = readText(file, 'scenario');
  if (!read.ok) return read.reason;
  const decoded = decodeScenario(read.text);
  if (!decoded.ok) return formatParseError(decoded);
  const error = findScenarioError(decoded.scenario);
  return error ? formatParseError(error) : decoded.scenario;
}
