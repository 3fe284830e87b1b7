import type { TextFile } from '../../scenarios/foreign/read';
import { isHistory } from '../../scenarios/histories/read';
import { type ForeignOpened, openForeign } from './foreign';
import { type HistoryOpened, openHistory } from './history';
import { loadRules } from './keptRules';

/** What others write: a trace of servers or a history of calls, with its judgement. Null for a scenario with a mistake. */
export function openOther(files: readonly TextFile[]): ForeignOpened | HistoryOpened | null {
  const [{ name, text }] = files as [TextFile];
  if (isMeantAsScenario(text)) return null;
  return isHistory(text) ? openHistory(text) : openForeign(files, loadRules(name));
}

/** Those keys stand in every scenario, and in nothing else that is opened here. */
function isMeantAsScenario(text: string): boolean {
  return /"script"\s*:|"format"\s*:\s*"paxoscope/.test(text.slice(0, 100_000));
}
