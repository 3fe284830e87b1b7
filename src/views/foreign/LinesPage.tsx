import { useDeferredValue, useMemo, useState } from 'react';
import { shownOf } from '../../store/page/foreign';
import { keepRules, rulesHash } from '../../store/page/keptRules';
import {
  litLines,
  type OpenLines,
  PRESETS,
  readByRules,
  readRules,
  unknownMessages,
} from '../../store/page/logLines';
import type { Elsewhere } from '../../store/page/pageSession';
import { spaced } from '../../store/reading/words';
import { copyText } from '../share/copyText';
import { ForeignHeader } from './ForeignHeader';
import './lines.css';

interface Props {
  readonly open: OpenLines;
  onChange(next: Elsewhere): void;
  onClose(): void;
}

/** A person's own log lines, and the patterns that say what each of them tells. They are tried while they are typed. */
export function LinesPage({ open, onChange, onClose }: Props) {
  const { files, rules: given, reason } = open;
  const [rules, setRules] = useState(given);
  const tried = useDeferredValue(rules);
  const text = files[0]?.text ?? '';
  const lines = useMemo(() => litLines(text, tried), [text, tried]);
  const read = useMemo(() => readByRules(files, tried), [files, tried]);
  const { problems, structs } = useMemo(() => readRules(tried), [tried]);
  const unknown = useMemo(() => unknownMessages(text, tried), [text, tried]);
  const unread = read.ok ? read.account.unread[0] : read;
  const passed = new Set(read.ok ? read.account.unread.map(({ line }) => line) : []);
  const [copied, setCopied] = useState(false);

  function judge() {
    if (!read.ok) return;
    keepRules(rules, files);
    onChange(shownOf(read, files, rules));
  }

  async function copyLink() {
    setCopied(await copyText(location.origin + location.pathname + rulesHash(rules), null));
  }

  return (
    <>
      <ForeignHeader onClose={onClose}>
        Read my lines: {files.map(({ name }) => name).join(', ')}
      </ForeignHeader>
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
              value={PRESETS.find((preset) => preset.rules === rules)?.name ?? ''}
              onChange={({ target }) =>
                setRules(PRESETS.find(({ name }) => name === target.value)?.rules ?? rules)
              }
            >
              <option value="">my own patterns</option>
              {PRESETS.map(({ name }) => (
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
              ? `${spaced(read.account.read)} of ${spaced(read.account.lines)} lines are read.`
              : 'No line is read yet.'}
          </p>
          {unknown.length > 0 && (
            <p>
              Messages of no known kind: {unknown.slice(0, MOST_NAMES).join(', ')}. If one belongs
              to Paxos, say so in a line: <code>{`prepare = ${unknown[0]}`}</code>
            </p>
          )}
          {unread && unread.line > 0 && <p>{`Line ${unread.line}: ${unread.reason}`}</p>}
          <div className="lines-acts">
            <button
              type="button"
              className="button button-primary"
              disabled={!read.ok}
              onClick={judge}
            >
              Judge these lines
            </button>
            <button type="button" className="button" onClick={() => void copyLink()}>
              {copied ? 'Copied' : 'Copy a link to the patterns'}
            </button>
          </div>
        </section>
        <section className="lines-text mono" aria-label="First lines">
          <ol>
            {lines.map((stretches, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a line is its place
              <li key={i} data-read={(stretches.length > 1 && !passed.has(i + 1)) || undefined}>
                {stretches.map(({ text: words, part }, at) =>
                  part === null ? (
                    words
                  ) : (
                    // biome-ignore lint/suspicious/noArrayIndexKey: a stretch is its place
                    <mark key={at} data-part={part} title={part}>
                      {words}
                    </mark>
                  ),
                )}
                {passed.has(i + 1) && <strong> not read</strong>}
              </li>
            ))}
          </ol>
        </section>
      </main>
    </>
  );
}

const MOST_NAMES = 12;
const EXAMPLE = String.raw`promise ^(?<peer>\d+) promised (?<ballot>\d+) for seq (?<seq>\d+)`;
