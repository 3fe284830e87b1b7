import type { Judgement } from '../../scenarios/foreign/judge';
import { type ForeignTrace, lineName } from '../../scenarios/foreign/trace';
import { type Correction, corrected, type OpenForeign } from '../../store/page/foreign';
import { PRESETS } from '../../store/page/logLines';
import type { Elsewhere } from '../../store/page/pageSession';
import { spaced } from '../../store/reading/words';

interface Props {
  readonly foreign: OpenForeign;
  onChange(foreign: Elsewhere): void;
}

/** How the file was understood: its runs, who votes in them, and what was passed over. A person may know better. */
export function ForeignReading({ foreign, onChange }: Props) {
  const { runs, shown } = foreign;
  const trace = runs[shown]?.trace;
  if (!trace) return null;
  const preset = PRESETS.find(({ rules }) => rules === foreign.rules);
  const correct = (correction: Correction) => onChange(corrected(foreign, correction));
  return (
    <div className="foreign-reading">
      {runs.length > 1 && <Runs foreign={foreign} onChange={onChange} />}
      <Voters trace={trace} onCorrect={correct} />
      {trace.isFromZero && <span>Your peer 0 is S1 here</span>}
      {trace.unit === 'line' && (trace.shows === 'all' || foreign.account.unread.length === 0) && (
        <label>
          <input
            type="checkbox"
            checked={trace.shows === 'all'}
            onChange={({ target }) =>
              correct({ shows: target.checked ? 'all' : 'what is written' })
            }
          />
          Every message stands in {foreign.files.length > 1 ? 'these files' : 'this file'}
        </label>
      )}
      <Passed foreign={foreign} trace={trace} />
      {preset && <span>{`Read as ${preset.name}`}</span>}
      {trace.unit === 'line' && (
        <button
          type="button"
          className="button"
          onClick={() =>
            onChange({ files: foreign.files, rules: foreign.rules ?? '', reason: null })
          }
        >
          Read my lines…
        </button>
      )}
    </div>
  );
}

function Runs({ foreign, onChange }: Props) {
  return (
    <label>
      Run{' '}
      <select
        value={foreign.shown}
        onChange={({ target }) => onChange({ ...foreign, shown: Number(target.value) })}
      >
        {foreign.runs.map(({ title, trace, judgement }, i) => (
          <option key={trace.steps[0]?.line} value={i}>
            {[
              `${i + 1} of ${foreign.runs.length}`,
              title ?? `from line ${trace.steps[0]?.line}`,
              ...breaksIn(judgement),
            ].join(': ')}
          </option>
        ))}
      </select>
    </label>
  );
}

function breaksIn({ violations: [broken], doubts: [doubt] }: Judgement): string[] {
  if (broken) return [`breaks ${broken.property}`];
  return doubt ? [`may break ${doubt.property}`] : [];
}

interface VotersProps {
  readonly trace: ForeignTrace;
  onCorrect(correction: Correction): void;
}

function Voters({ trace, onCorrect }: VotersProps) {
  const { names, voters } = trace;
  const votes = new Set(voters.acceptors);
  function change(address: number, isIn: boolean) {
    const all = names.map((_, i) => i + 1);
    const acceptors = all.filter((it) => (it === address ? isIn : votes.has(it)));
    if (acceptors.length > 0) onCorrect({ voters: { acceptors, isSaid: true } });
  }
  return (
    <details>
      <summary>
        {`${votes.size} ${votes.size === 1 ? 'acceptor' : 'acceptors'} of ${names.length} ${names.length === 1 ? 'peer' : 'peers'}${voters.isSaid ? '' : ', as it seems'}`}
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
        {!voters.isSaid && (
          <button type="button" className="button" onClick={() => change(0, false)}>
            Yes, these
          </button>
        )}
      </fieldset>
    </details>
  );
}

/** As many as a person looks through. */
const MOST = 100;

function Passed({
  foreign: { account },
  trace,
}: {
  readonly foreign: OpenForeign;
  readonly trace: ForeignTrace;
}) {
  const { lines, read, unread } = account;
  if (read === lines) return null;
  const told = `${spaced(read)} of ${spaced(lines)} lines were read`;
  if (unread.length === 0) return <span>{told}</span>;
  return (
    <details>
      <summary>{`${told}, ${spaced(unread.length)} not understood`}</summary>
      <ul>
        {unread.slice(0, MOST).map(({ line, reason }) => (
          <li key={line}>{`${lineName(trace, line)}: ${reason}`}</li>
        ))}
      </ul>
    </details>
  );
}
