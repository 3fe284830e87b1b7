import { useDeferredValue, useMemo, useState } from 'react';
import type { ImportedContent } from '../../page/pageSession';
import { getPageUrl } from '../../page/pageUrl';
import { formatThousands } from '../../paxos/ruleText';
import { copyText } from '../../ui/copyText';
import {
  findUnrecognizedMessages,
  highlightRuleMatches,
  LINE_RULE_PRESETS,
  type OpenedLogLines,
  parseFilesWithRules,
  parseLineRules,
} from './logLines';
import { createLineRulesHash, saveLineRules } from './savedLineRules';
import { TraceViewerHeader } from './TraceViewerHeader';
import { createOpenedTrace } from './traceState';
import './unrecognizedLogPage.css';

interface Props {
  readonly open: OpenedLogLines;
  onChange(next: ImportedContent): void;
  onClose(): void;
}

/**
 * An editor for the patterns that parse a log in an unknown format. The preview updates as the user
 * types.
 */
export function UnrecognizedLogPage({ open, onChange, onClose }: Props) {
  const { files, rules: given, reason } = open;
  const [rules, setRules] = useState(given);
  const deferredRules = useDeferredValue(rules);
  const text = files[0]?.text ?? '';
  const lines = useMemo(() => highlightRuleMatches(text, deferredRules), [text, deferredRules]);
  const read = useMemo(() => parseFilesWithRules(files, deferredRules), [files, deferredRules]);
  const { problems, structs } = useMemo(() => parseLineRules(deferredRules), [deferredRules]);
  const unknown = useMemo(
    () => findUnrecognizedMessages(text, deferredRules),
    [text, deferredRules],
  );
  const unread = read.ok ? read.lineStats.unread[0] : read;
  const skippedLines = new Set(read.ok ? read.lineStats.unread.map(({ line }) => line) : []);
  const [copied, setCopied] = useState(false);

  function checkLines() {
    if (!read.ok) return;
    saveLineRules(rules, files);
    onChange(createOpenedTrace(read, files, rules));
  }

  async function copyLink() {
    setCopied(await copyText(getPageUrl(createLineRulesHash(rules)), null));
  }

  return (
    <>
      <TraceViewerHeader onClose={onClose}>
        Read my lines: {files.map(({ name }) => name).join(', ')}
      </TraceViewerHeader>
      <main className="app-main lines-page">
        <section className="lines-rules" aria-label="Patterns">
          {reason && !read.ok && unknown.length === 0 && (
            <p>
              <strong>These lines are of no known form:</strong> {reason}. Patterns can read them.
            </p>
          )}
          <label>
            Begin with{' '}
            <select
              value={LINE_RULE_PRESETS.find((preset) => preset.rules === rules)?.name ?? ''}
              onChange={({ target }) =>
                setRules(
                  LINE_RULE_PRESETS.find(({ name }) => name === target.value)?.rules ?? rules,
                )
              }
            >
              <option value="">my own patterns</option>
              {LINE_RULE_PRESETS.map(({ name }) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </label>
          <label htmlFor="line-rules">
            One pattern a line: what happened, or <code>*</code> where the line says it, and a
            regular expression with the named parts <code>peer</code>, <code>from</code>,{' '}
            <code>to</code>, <code>kind</code>, <code>seq</code>, <code>ballot</code>,{' '}
            <code>value</code>.
          </label>
          {structs.size === 0 ? (
            <p>
              What happened is <code>prepare</code>, <code>promise</code>, <code>accept</code>,{' '}
              <code>accepted</code>, <code>reject</code> or <code>decide</code>. Where one form of
              line says yes or no, name that word <code>ok</code>.
            </p>
          ) : (
            <p>
              <strong>List the fields of each struct in the order of your code.</strong> Call the
              instance <code>Seq</code>, the ballot asked about <code>N</code>, the value{' '}
              <code>V</code>, yes or no <code>OK</code>, and an earlier vote <code>Na</code> and{' '}
              <code>Va</code>. Other fields keep their names. A reply needs <code>Seq</code> and{' '}
              <code>N</code> too: add them to your struct if it has none.
            </p>
          )}
          <textarea
            id="line-rules"
            className="mono"
            rows={10}
            spellCheck={false}
            value={rules}
            placeholder={EXAMPLE}
            onChange={({ target }) => setRules(target.value)}
          />
          {problems.map((problem) => (
            <p key={problem} role="alert">
              {problem}
            </p>
          ))}
          <p role="status">
            {read.ok
              ? `${formatThousands(read.lineStats.read)} of ${formatThousands(read.lineStats.lines)} lines are read.`
              : 'No line is read yet.'}
          </p>
          {unknown.length > 0 && (
            <p>
              Messages of no known kind: {unknown.slice(0, MAX_NAMES).join(', ')}. If one belongs to
              Paxos, say so in a line: <code>{`prepare = ${unknown[0]}`}</code>
            </p>
          )}
          {unread && unread.line > 0 && <p>{`Line ${unread.line}: ${unread.reason}`}</p>}
          <div className="lines-acts">
            <button
              type="button"
              className="button button-primary"
              disabled={!read.ok}
              onClick={checkLines}
            >
              Check these lines
            </button>
            <button type="button" className="button" onClick={() => void copyLink()}>
              {copied ? 'Copied' : 'Copy a link to the patterns'}
            </button>
          </div>
        </section>
        <section className="lines-text mono" aria-label="First lines">
          <ol>
            {lines.map((segments, i) => (
              <li
                // biome-ignore lint/suspicious/noArrayIndexKey: a line is identified by its index
                key={i}
                data-read={(segments.length > 1 && !skippedLines.has(i + 1)) || undefined}
              >
                {segments.map(({ text: content, part }, at) =>
                  part === null ? (
                    content
                  ) : (
                    // biome-ignore lint/suspicious/noArrayIndexKey: a segment is identified by its index
                    <mark key={at} data-part={part} title={part}>
                      {content}
                    </mark>
                  ),
                )}
                {skippedLines.has(i + 1) && <strong> not read</strong>}
              </li>
            ))}
          </ol>
        </section>
      </main>
    </>
  );
}

const MAX_NAMES = 12;
const EXAMPLE = String.raw`promise ^(?<peer>\d+) promised (?<ballot>\d+) for seq (?<seq>\d+)`;
