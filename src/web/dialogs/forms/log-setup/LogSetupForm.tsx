import { range } from 'd3-array';
import { type FormEvent, type ReactElement, useEffect, useId, useRef, useState } from 'react';
import { buildLog, type Refusal } from '#coursework/log-setup/buildLog';
import type { CellPlace } from '#coursework/log-setup/log';
import { MAX_PASTE_LENGTH, readPaste } from '#coursework/log-setup/paste/readPaste';
import { PRESETS, type Preset } from '#coursework/log-setup/presets';
import type { Scenario } from '#engine/scenario/format/index';
import { LOG_GRID } from '#engine/scenario/format/limits';
import { startTimeBudget } from '#engine/session/playback/core/chunkedWork';
import { createLogCluster, createLogScenario, openLogRun } from '#engine/session/sandbox/logRun';
import type { Session } from '#engine/session/session';
import type { ProtocolName } from '#protocols/api/settings';
import { getProtocol } from '#protocols/registry/protocols';
import { formatAddress } from '#simulator/address';
import { Dialog } from '../../../design-system/Dialog.tsx';
import { usePageSession, useSession } from '../../../hooks/useSession.ts';
import {
  getFirstDraft,
  LEADER_PROTOCOL,
  LOG_PROTOCOLS,
  type LogDraft,
  toDraft,
  toTypedLog,
  withPaste,
} from './logDraft.ts';
import { RefusedPasteEditor } from './RefusedPasteEditor.tsx';
import { focusCell, TypedLogGrid } from './TypedLogGrid.tsx';
import './logSetupForm.css';

/**
 * The unfinished contents of the form for each run, kept so that closing the dialog with Escape or
 * a click outside loses no typing. *Cancel* discards them.
 */
const unfinishedDrafts = new WeakMap<Scenario, LogDraft>();

/** Lets the user type the log with which a new run begins. */
export function LogSetupForm(): ReactElement {
  const session = usePageSession();
  const scenario = useSession((state) => state.scenario);
  const [draft, setDraft] = useState(
    () => unfinishedDrafts.get(scenario) ?? getFirstDraft(scenario),
  );
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const [isBuilding, setIsBuilding] = useState(false);
  // The count makes a screen reader speak a repeated message again.
  const [news, setNews] = useState({ text: '', count: 0, isShown: true });
  const table = useRef<HTMLTableElement>(null);
  const hintId = useId();
  const typed = toTypedLog(draft);
  const { refusedPaste } = draft;

  useEffect(() => {
    if (!isBuilding) return;
    const log = toTypedLog(draft);
    return runInSlices(buildLog(log, createLogCluster(draft.protocol, draft.size)), (result) => {
      setIsBuilding(false);
      if ('reason' in result) return setRefusal(result);
      unfinishedDrafts.delete(scenario);
      session.openForm(null);
      const { ballotNote, ...built } = result;
      openLogRun(session, createLogScenario(built, log));
      if (ballotNote) addToToast(session, ballotNote);
    });
  }, [isBuilding, draft, scenario, session]);

  function change(next: LogDraft): void {
    unfinishedDrafts.set(scenario, next);
    setDraft(next);
    setRefusal(null);
    setIsBuilding(false);
    setNews((old) => ({ ...old, text: '' }));
  }

  /** @param isShown false for a change that is plain to see, of which only a screen reader is told */
  function tell(text: string, isShown = true): void {
    setNews(({ count }) => ({ text, count: count + 1, isShown }));
  }

  function paste(text: string, { server, column }: CellPlace): void {
    const read = readPaste(text, { server, column, protocol: draft.protocol, size: draft.size });
    if (typeof read === 'string') {
      const kept = text.length > MAX_PASTE_LENGTH ? null : text;
      change({ ...draft, refusedPaste: { server, column, text: kept, reason: read } });
      tell('');
      return;
    }
    change(withPaste(draft, read));
    tell(read.note);
    // The focus may be in the editor of a refused paste, or in a row that is about to disappear.
    focusCell(table.current, { server: server > read.size ? 1 : server, column });
  }

  function choosePreset({ summary, log }: Preset): void {
    change(toDraft(LEADER_PROTOCOL, log));
    const crashes = log.crashed.map((server) => ` ${formatAddress(server)} has crashed.`).join('');
    tell(`The grid now shows a log of Multi-Paxos.${crashes} ${summary}.`, false);
  }

  function clear(): void {
    change(toDraft(draft.protocol, undefined, draft.size));
    tell('The grid is empty.', false);
  }

  function begin(event: FormEvent): void {
    event.preventDefault();
    setRefusal(null);
    setIsBuilding(true);
  }

  function cancel(): void {
    unfinishedDrafts.delete(scenario);
    session.openForm(null);
  }

  return (
    <Dialog title="Set up a log" className="log-setup" onClose={() => session.openForm(null)}>
      <form className="form" onSubmit={begin}>
        <div className="log-setup-line">
          {PRESETS.map((preset) => (
            <button
              key={preset.title}
              type="button"
              className="button"
              title={preset.summary}
              onClick={() => choosePreset(preset)}
            >
              {preset.title}
            </button>
          ))}
          <button type="button" className="button button-plain" onClick={clear}>
            Clear
          </button>
          <div className="log-setup-cluster">
            <select
              aria-label="Consensus protocol"
              value={draft.protocol}
              onChange={({ target }) =>
                change({ ...draft, protocol: target.value as ProtocolName })
              }
            >
              {LOG_PROTOCOLS.map(({ name, label }) => (
                <option key={name} value={name}>
                  {label}
                </option>
              ))}
            </select>
            <select
              aria-label="Servers"
              value={draft.size}
              onChange={({ target }) => change({ ...draft, size: Number(target.value) })}
            >
              {LOG_GRID.sizes.map((size) => (
                <option key={size} value={size}>
                  {size} servers
                </option>
              ))}
            </select>
          </div>
        </div>
        <p id={hintId} className="log-setup-hint">
          Type <code>a=1</code>, <code>append(a,2)</code>, <code>get a</code>, <code>no-op</code> or
          a name such as <code>A</code>, with a ballot if you like: <code>A 1.S2</code>. You can
          also paste a table.
        </p>
        <TypedLogGrid {...{ draft, refusal, hintId, table }} onChange={change} onPaste={paste} />
        <p className="log-setup-news" role="status">
          <span key={news.count} className={news.isShown ? undefined : 'visually-hidden'}>
            {news.text}
          </span>
        </p>
        {refusedPaste && (
          <RefusedPasteEditor
            key={news.count}
            paste={refusedPaste}
            onChange={(edited) => {
              change({ ...draft, refusedPaste: edited });
              if (!edited) focusCell(table.current, { server: 1, column: 0 });
            }}
            onRetry={() => paste(refusedPaste.text ?? '', refusedPaste)}
          />
        )}
        <div className="log-setup-line">
          {getProtocol(draft.protocol).hasLeader && (
            <select
              aria-label="Who leads next"
              value={typed.successor ?? 0}
              onChange={({ target }) =>
                change({ ...draft, successor: Number(target.value) || null })
              }
            >
              <option value={0}>The last leader goes on, if it can</option>
              {range(1, draft.size + 1).map((server) => (
                <option key={server} value={server} disabled={typed.crashed.includes(server)}>
                  {formatAddress(server)} takes over
                </option>
              ))}
            </select>
          )}
          <div className="form-actions">
            <span role="status">{isBuilding && 'Looking for a run…'}</span>
            <button type="button" className="button" onClick={cancel}>
              Cancel
            </button>
            <button type="submit" className="button button-primary">
              Begin here
            </button>
          </div>
        </div>
      </form>
    </Dialog>
  );
}

/** Shows a sentence in a toast, after whatever the opening of the run has already put there. */
function addToToast({ store, notices }: Session, sentence: string): void {
  const { toast } = store.getState();
  notices.showToast(toast ? `${toast.text} ${sentence}` : sentence, toast?.undo);
}

/** Runs a generator a few milliseconds at a time, so that the page stays responsive. Returns a function that stops it. */
function runInSlices<Result>(
  work: Generator<void, Result>,
  onEnd: (result: Result) => void,
): () => void {
  let timer = setTimeout(runSlice);
  function runSlice(): void {
    const hasTime = startTimeBudget({ now: () => performance.now() });
    let step = work.next();
    while (!step.done && hasTime()) step = work.next();
    if (step.done) onEnd(step.value);
    else timer = setTimeout(runSlice);
  }
  return () => clearTimeout(timer);
}
