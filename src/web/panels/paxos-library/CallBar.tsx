import { type FormEvent, memo, type ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { type Address, formatAddress } from '#simulator/address';
import { useIsNewRun } from '../../hooks/useIsNewRun.ts';
import { useSession } from '../../hooks/useSession.ts';
import type { CallName } from '../../services/commands/libraryForm.ts';
import { Field } from '../key-value/Field.tsx';
import { useCallForm } from './useCallForm.ts';
import '../key-value/requestBar.css';
import './callBar.css';

const CALL_NAMES: readonly CallName[] = ['Start', 'Status', 'Done'];
/** The maximum number of servers that get a button each. A larger cluster uses a drop-down list. */
const MAX_SERVER_BUTTONS = 5;

interface CallBarProps {
  /**
   * Whether the form is among the page's main controls instead of inside a panel. Among the main
   * controls, *Start* is always the primary button. In a panel, it is primary only until the run
   * has something to play.
   */
  readonly isOnFrame?: boolean;
}

/**
 * The form that calls `Start`, `Status` or `Done` of the MIT lab's Paxos library at one server. It
 * also shows that server's `Min()` and `Max()`: the first instance that it keeps and the highest
 * that it knows of.
 */
export const CallBar = memo(function CallBar({ isOnFrame = false }: CallBarProps): ReactElement {
  const { server, seq, value, askedSeq, error, pick, change, call } = useCallForm();
  const isStartPrimary = useIsNewRun() || isOnFrame;

  function onSubmit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    const { submitter } = event.nativeEvent as SubmitEvent;
    call(CALL_NAMES.find((name) => name === submitter?.dataset.call) ?? 'Start');
  }

  return (
    <section className="request-bar call-bar" aria-label="Call the library">
      <ServerChoice chosen={server} onPick={pick} />
      <form className="key-value-form" onSubmit={onSubmit}>
        <div className="key-value-row">
          <Field label="Seq" value={seq} onChange={(text) => change({ seq: text })} />
          <Field
            label="Value"
            value={value}
            maxLengthBesideLabel={6}
            onChange={(text) => change({ value: text })}
          />
        </div>
        <div className="key-value-row">
          {CALL_NAMES.map((name) => (
            <button
              key={name}
              type="submit"
              className={isStartPrimary && name === 'Start' ? 'button button-primary' : 'button'}
              data-call={name}
            >
              <span translate="no">
                {name === 'Start' || askedSeq === seq ? name : `${name} ${askedSeq}`}
              </span>
            </button>
          ))}
        </div>
        {error && (
          <p className="form-error" role="alert">
            {error}
          </p>
        )}
      </form>
      <Bounds server={server} />
    </section>
  );
});

interface ServerChoiceProps {
  readonly chosen: Address;
  onPick(server: Address): void;
}

function ServerChoice({ chosen, onPick }: ServerChoiceProps): ReactElement {
  const servers = useSession(
    useShallow(({ snapshot }) => snapshot.world.nodes.map(({ address }) => address)),
  );
  if (servers.length > MAX_SERVER_BUTTONS)
    return (
      <select
        className="select call-servers"
        aria-label="Server to call"
        value={chosen}
        onChange={({ target }) => onPick(Number(target.value))}
      >
        {servers.map((server) => (
          <option key={server} value={server}>
            {formatAddress(server)}
          </option>
        ))}
      </select>
    );
  return (
    <fieldset className="call-servers" aria-label="Server to call">
      {servers.map((server) => (
        <button
          key={server}
          type="button"
          className="button"
          aria-pressed={server === chosen}
          onClick={() => onPick(server)}
        >
          {formatAddress(server)}
        </button>
      ))}
    </fieldset>
  );
}

/**
 * Shows what the MIT lab's `Min()` and `Max()` return at a server: the first instance that it keeps
 * and the highest that it knows of. As in the lab, `Max()` is -1 until the server has heard of an
 * instance.
 */
function Bounds({ server }: { readonly server: Address }): ReactElement {
  const { firstKept, lastHeard } = useSession(
    useShallow(({ snapshot }) => getLogProgress(snapshot, server)),
  );
  return (
    <p className="call-bounds" title={`What Min() and Max() return at ${formatAddress(server)}`}>
      <span translate="no">
        Min <b>{firstKept}</b>
      </span>{' '}
      <span translate="no">
        Max <b>{lastHeard ?? -1}</b>
      </span>
    </p>
  );
}
