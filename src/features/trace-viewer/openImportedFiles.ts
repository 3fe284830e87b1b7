import { looksLikeHistory } from '../../trace-import/histories/parseHistory';
import type { TextFile } from '../../trace-import/parseLog';
import { type OpenHistoryResult, openHistory } from './openHistory';
import { loadLineRules } from './savedLineRules';
import { type OpenTraceResult, openTraceFiles } from './traceState';

/**
 * Opens and checks a server trace or a client history. Returns null if the text is an invalid
 * scenario.
 */
export function openTraceOrHistory(
  files: readonly TextFile[],
): OpenTraceResult | OpenHistoryResult | null {
  const [{ name, text }] = files as [TextFile];
  if (isMeantAsScenario(text)) return null;
  return looksLikeHistory(text) ? openHistory(text) : openTraceFiles(files, loadLineRules(name));
}

/** Every scenario has these keys, and no other supported format does. */
function isMeantAsScenario(text: string): boolean {
  return /"script"\s*:|"format"\s*:\s*"paxoscope/.test(text.slice(0, 100_000));
}
