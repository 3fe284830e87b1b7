import { findLineKind } from '../lineKinds.ts';
import { IGNORED_KIND, isStructRule, type LineRules, matchLine } from '../lines/lineRules.ts';
import { countNewlines, type TextFile } from '../lines/logEntries.ts';
import { guessKindFromName, normalizeTypeName } from '../lines/messageNames.ts';
import { isWellBracketed, splitUnnamedStruct } from '../lines/printedStruct.ts';
import { findOkInWords } from '../lines/replyStatus.ts';
import { isDslabsLog, parseTestOutput } from '../lines/testOutput.ts';
import type { ImportedAction } from '../trace.ts';

/** One message that Go printed with `%v`, and so without the names of its fields. */
export interface StructRow {
  /** The first line that has this message, counted through all files. */
  readonly line: number;
  readonly text: string;
  /** The message's text between its braces, split at each space. */
  readonly words: readonly string[];
  /** The number of test headers above the message in its file. */
  readonly test: number;
  /** The sender of a request, or the receiver of a reply. */
  readonly proposer: string | undefined;
  readonly isRejection: boolean;
}

/** The distinct messages of one struct that a log prints without field names. */
export interface UnnamedStruct {
  readonly name: string;
  /** What the struct's name means, or undefined if the name is unknown. */
  readonly act: ImportedAction | undefined;
  readonly rows: readonly StructRow[];
}

/** A logged call of the MIT lab's Start or Done, whose first argument is always an instance. */
export interface LoggedCall {
  readonly test: number;
  readonly instance: string;
}

/** Matches "Done(3)", "Start(3, x)" or "DoneArgs {3}", but no call with a second number. */
const CALL = /\b(?:Start|Done)(?:Args)? ?&?[({](\d+)(?:,? [^\s\d-]\S*)?[)}]/;

const REPLIES: readonly (ImportedAction | undefined)[] = ['promise', 'accepted', 'reject'];

/**
 * Finds the structs that the log prints without field names, and its calls of Start and Done. It
 * finds nothing unless the rules have the built-in patterns for such structs.
 */
export function collectStructs(
  files: readonly TextFile[],
  rules: LineRules,
): { structs: UnnamedStruct[]; calls: LoggedCall[] } {
  const structs = new Map<string, UnnamedStruct & { rows: StructRow[] }>();
  const calls: LoggedCall[] = [];
  let before = 0;

  function addMessage(groups: Record<string, string>, line: number, test: number): void {
    const { message: text = '', sender, receiver, from = sender, to = receiver } = groups;
    const { name, words } = splitUnnamedStruct(text) ?? {};
    if (!name || !words || !isWellBracketed(text)) return;
    const key = normalizeTypeName(name);
    const kind = rules.names.get(key) ?? guessKindFromName(name);
    const act = findLineKind(kind)?.act;
    if (kind === IGNORED_KIND || (!act && CALL.test(text))) return;
    const isReply = REPLIES.includes(act);
    const isRejection = isReply && findOkInWords(words.join(' ')) === false;
    const struct = structs.get(key) ?? { name, act, rows: [] };
    struct.rows.push({ line, text, words, test, proposer: isReply ? to : from, isRejection });
    structs.set(key, struct);
  }

  for (const { text } of rules.rules.some(isStructRule) ? files : []) {
    const lines = isDslabsLog(text) ? [] : text.split('\n');
    const seen = new Set<string>();
    let test = 0;
    for (const [at, content] of lines.entries()) {
      const instance = CALL.exec(content)?.[1];
      if (instance) calls.push({ test, instance });
      const found = matchLine(lines, at, rules);
      if (!found && parseTestOutput(content)?.type === 'test') {
        test++;
        seen.clear();
      }
      if (!found?.match.groups || !isStructRule(found.rule)) continue;
      // The copies of a broadcast, and the replies of several acceptors, say nothing new.
      const { message = '' } = found.match.groups;
      if (seen.has(message)) continue;
      seen.add(message);
      addMessage(found.match.groups, before + at + 1, test);
    }
    before += countNewlines(text) + 1;
  }
  return { structs: [...structs.values()], calls };
}
