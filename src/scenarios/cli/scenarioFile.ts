import '../all';
import { decodeScenario, type Scenario } from '../format';
import { whereAndWhy } from '../format/refusal';
import { whyNot } from '../run';
import { readText } from './readText';

/** The scenario in a file; a text says the place and the reason why it is none that can be run. */
export function readScenarioFile(file: string): Scenario | string {
  const read = readText(file);
  if (!read.ok) return read.reason;
  const decoded = decodeScenario(read.text);
  if (!decoded.ok) return whereAndWhy(decoded);
  const refusal = whyNot(decoded.scenario);
  return refusal ? whereAndWhy(refusal) : decoded.scenario;
}
