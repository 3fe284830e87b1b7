import { isPaxoscopeItf, parseItf } from '#engine/export/itf/read';
import { formatParseError, ParseError } from '#engine/scenario/format/parseError';
import { importAbstractPaxosItf } from './itf/fromItf.ts';
import { importPaxoscopeItf } from './itf/fromPaxoscopeItf.ts';
import { parseTlcTrace } from './itf/fromTlc.ts';
import { readJsonItems, type TextFile } from './lines/logEntries.ts';
import type { DeclaredAcceptors } from './runs/declaredCluster.ts';
import { type ImportResult, parseLogFiles } from './runs/parseLog.ts';

/**
 * Imports untrusted files, which are either a model checker's trace of states or JSON logs, such as
 * one log per server.
 */
export function importTraceFiles(
  files: readonly TextFile[],
  acceptors: DeclaredAcceptors | null = null,
): ImportResult {
  for (const { name, text } of files) {
    const checked = importStateTrace(text);
    if (checked?.ok && acceptors !== null) {
      const reason = '--acceptors: a trace of states names its own acceptors';
      return { ok: false, line: 0, reason, isOptionWrong: true };
    }
    if (checked) return checked.ok ? { ...checked, files: [{ name, before: 0 }] } : checked;
  }
  return parseLogFiles(files, readJsonItems, 'what is written', acceptors);
}

/**
 * Imports a model checker's trace of states, in TLC's JSON format or in ITF. Returns null if the
 * text is neither.
 */
function importStateTrace(text: string): ImportResult | null {
  try {
    const tlc = parseTlcTrace(text);
    if (tlc) return importAbstractPaxosItf(tlc);
  } catch (error) {
    if (error instanceof ParseError) return toFailure(error);
    throw error;
  }
  if (!looksLikeItf(text)) return null;
  const read = parseItf(text);
  if (!read.ok) return toFailure(read);
  return isPaxoscopeItf(read.trace)
    ? importPaxoscopeItf(read.trace)
    : importAbstractPaxosItf(read.trace);
}

function toFailure(error: Pick<ParseError, 'pointer' | 'reason'>): ImportResult {
  return { ok: false, line: 0, reason: formatParseError(error) };
}

/**
 * Whether the text may be an ITF trace. Every ITF file has the keys "vars" and "states", and log
 * lines have neither. This uses regular expressions, because `includes` is slow on text with many
 * quotes.
 */
function looksLikeItf(text: string): boolean {
  return /"vars"/.test(text) && /"states"/.test(text);
}
