import { type FormEvent, useState } from 'react';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { useProtocolTraits } from '../../page/hooks/useVocabulary';
import type { OperationKind } from '../../paxos/kv';
import { formatAddress } from '../../sim/address';
import { submitClerkCall } from './clerkCalls';

/** Issues a single call or starts a workload. */
export function ClientCallForm() {
  const session = usePageSession();
  const clerks = useSession((state) => state.snapshot.world.clerks);
  const servers = useSession((state) => state.snapshot.world.nodes);
  const { hasLeader: asksAll } = useProtocolTraits();
  const [op, setOp] = useState<OperationKind>('append');
  const [error, setError] = useState<string | null>(null);

  function onCall(event: FormEvent<HTMLFormElement>) {
    event.preventDefault();
    const data = new FormData(event.currentTarget);
    const first = Number(data.get('first'));
    setError(
      submitClerkCall(session, {
        clerk: Number(data.get('clerk')),
        op,
        key: String(data.get('key')),
        value: String(data.get('value') ?? ''),
        first: first === 0 ? null : Math.abs(first),
        only: first < 0,
      }),
    );
  }

  return (
    <form className="kv-bar" aria-label="Call by hand" onSubmit={onCall}>
      <select className="select" name="clerk" aria-label="Clerk">
        {clerks.map(({ address }) => (
          <option key={address} value={address}>
            {formatAddress(address)}
          </option>
        ))}
      </select>
      <select
        className="select"
        aria-label="Operation"
        value={op}
        onChange={(event) => setOp(event.target.value as OperationKind)}
      >
        <option value="put">put</option>
        <option value="append">append</option>
        <option value="get">get</option>
      </select>
      <input
        className="kv-field mono"
        name="key"
        aria-label="Key"
        defaultValue="a"
        size={3}
        autoComplete="off"
      />
      {op !== 'get' && (
        <input
          className="kv-field mono"
          name="value"
          aria-label="Value"
          defaultValue="x"
          size={4}
          autoComplete="off"
        />
      )}
      <select className="select" name="first" aria-label="Asks" defaultValue={0}>
        <option value={0}>all servers</option>
        {/* With a leader, a clerk sends to all its servers at once, so none is first. */}
        {!asksAll &&
          servers.map(({ address }) => (
            <option key={address} value={address}>
              {formatAddress(address)} first
            </option>
          ))}
        {servers.map(({ address }) => (
          <option key={-address} value={-address}>
            only {formatAddress(address)}
          </option>
        ))}
      </select>
      <button type="submit" className="button button-primary">
        Call
      </button>
      <button
        type="button"
        className="button"
        title="Let the clerks call by themselves, at a rate you choose"
        onClick={() => session.openForm({ kind: 'workload' })}
      >
        Workload…
      </button>
      {error && (
        <p className="form-error" role="alert">
          {error}
        </p>
      )}
    </form>
  );
}
