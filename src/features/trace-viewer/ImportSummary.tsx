import type { ImportedContent } from '../../page/pageSession';
import { formatThousands } from '../../paxos/ruleText';
import type { TraceCheckResult } from '../../trace-import/checkTrace';
import { formatLineReference, type ImportedTrace } from '../../trace-import/trace';
import { LINE_RULE_PRESETS } from './logLines';
import { applyTraceCorrection, type OpenedTrace, type TraceCorrection } from './traceState';

interface Props {
  readonly imported: OpenedTrace;
  onChange(imported: ImportedContent): void;
}

/**
 * Shows how the file was interpreted (its runs, acceptors and skipped lines) and lets the user
 * correct that.
 */
export function ImportSummary({ imported, onChange }: Props) {
  const { runs, shown } = imported;
  const trace = runs[shown]?.trace;
  if (!trace) return null;
  const preset = LINE_RULE_PRESETS.find(({ rules }) => rules === imported.rules);
  const correct = (correction: TraceCorrection) =>
    onChange(applyTraceCorrection(imported, correction));
  return (
    <div className="foreign-reading">
      {runs.length > 1 && <RunSelect imported={imported} onChange={onChange} />}
      <Voters trace={trace} onCorrect={correct} />
      {trace.isFromZero && <span>Your peer 0 is S1 here</span>}
      {trace.unit === 'line' &&
        (trace.shows === 'all' || imported.lineStats.unread.length === 0) && (
          <label>
            <input
              type="checkbox"
              checked={trace.shows === 'all'}
              onChange={({ target }) =>
                correct({ shows: target.checked ? 'all' : 'what is written' })
              }
            />
            Every message stands in {imported.files.length > 1 ? 'these files' : 'this file'}
          </label>
        )}
      <SkippedLines imported={imported} trace={trace} />
      {preset && <span>{`Read as ${preset.name}`}</span>}
      {trace.unit === 'line' && (
        <button
          type="button"
          className="button"
          onClick={() =>
            onChange({ files: imported.files, rules: imported.rules ?? '', reason: null })
          }
        >
          Read my lines…
        </button>
      )}
    </div>
  );
}

function RunSelect({ imported, onChange }: Props) {
  return (
    <label>
      Run{' '}
      <select
        value={imported.shown}
        onChange={({ target }) => onChange({ ...imported, shown: Number(target.value) })}
      >
        {imported.runs.map(({ title, trace, checkResult }, i) => (
          <option key={trace.steps[0]?.line} value={i}>
            {[
              `${i + 1} of ${imported.runs.length}`,
              title ?? `from line ${trace.steps[0]?.line}`,
              ...describeFirstViolation(checkResult),
            ].join(': ')}
          </option>
        ))}
      </select>
    </label>
  );
}

function describeFirstViolation({
  violations: [broken],
  possibleViolations: [possibleViolation],
}: TraceCheckResult): string[] {
  if (broken) return [`breaks ${broken.property}`];
  return possibleViolation ? [`may break ${possibleViolation.property}`] : [];
}

interface VotersProps {
  readonly trace: ImportedTrace;
  onCorrect(correction: TraceCorrection): void;
}

function Voters({ trace, onCorrect }: VotersProps) {
  const { names, voters } = trace;
  const votes = new Set(voters.acceptors);
  function change(address: number, isIn: boolean) {
    const all = names.map((_, i) => i + 1);
    const acceptors = all.filter((it) => (it === address ? isIn : votes.has(it)));
    if (acceptors.length > 0) onCorrect({ voters: { acceptors, isDeclared: true } });
  }
  return (
    <details>
      <summary>
        {`${votes.size} ${votes.size === 1 ? 'acceptor' : 'acceptors'} of ${names.length} ${names.length === 1 ? 'peer' : 'peers'}${voters.isDeclared ? '' : ', as it seems'}`}
      </summary>
      <fieldset>
        <legend>Who votes?</legend>
        {names.map((name, i) => (
          <label key={name}>
            <input
              type="checkbox"
              checked={votes.has(i + 1)}
              onChange={({ target }) => change(i + 1, target.checked)}
            />
            {name}
          </label>
        ))}
        {!voters.isDeclared && (
          <button type="button" className="button" onClick={() => change(0, false)}>
            Yes, these
          </button>
        )}
      </fieldset>
    </details>
  );
}

const MAX_SKIPPED_LINES_SHOWN = 100;

function SkippedLines({
  imported: { lineStats },
  trace,
}: {
  readonly imported: OpenedTrace;
  readonly trace: ImportedTrace;
}) {
  const { lines, read, unread } = lineStats;
  if (read === lines) return null;
  const summary = `${formatThousands(read)} of ${formatThousands(lines)} lines were read`;
  if (unread.length === 0) return <span>{summary}</span>;
  return (
    <details>
      <summary>{`${summary}, ${formatThousands(unread.length)} not understood`}</summary>
      <ul>
        {unread.slice(0, MAX_SKIPPED_LINES_SHOWN).map(({ line, reason }) => (
          <li key={line}>{`${formatLineReference(trace, line)}: ${reason}`}</li>
        ))}
      </ul>
    </details>
  );
}
