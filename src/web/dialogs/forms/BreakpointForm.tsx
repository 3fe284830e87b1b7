import { useState } from 'react';
import { getBreakpointKinds } from '#engine/session/state/breakpointKinds';
import type { Breakpoint } from '#engine/session/state/breakpoints';
import { toPhrase } from '#protocols/shared/phrase';
import { formatAddress } from '#simulator/address';
import { useSession, useSessionPart } from '../../hooks/useSession';
import { usePhraseFormatter, useProtocolTerms } from '../../hooks/useVocabulary';
import { ActionFormDialog } from './ActionFormDialog';
import { parseInstanceNumber } from './serverCalls';

/** Sets a breakpoint on any combination of event kind, server or client, and log slot. */
export function BreakpointForm() {
  const { addBreakpoint } = useSessionPart('playback');
  const snapshot = useSession((state) => state.snapshot);
  const [error, setError] = useState<string | null>(null);
  const { Position } = useProtocolTerms();
  const text = usePhraseFormatter();
  const { nodes, clerks } = snapshot.world;
  return (
    <ActionFormDialog
      title="Breakpoint"
      submitLabel="Set"
      error={error}
      setError={setError}
      submit={(data) => {
        const breakpoint = parseBreakpoint(data);
        if (typeof breakpoint === 'string') return breakpoint;
        addBreakpoint(breakpoint);
        return null;
      }}
    >
      <p>The run stops at every event that has all of these.</p>
      <label>
        Kind
        <select name="kind" defaultValue="" data-focus>
          <option value="">any</option>
          {getBreakpointKinds(snapshot).map((kind) => (
            <option key={kind} value={kind}>
              {text(toPhrase(kind))}
            </option>
          ))}
        </select>
      </label>
      <label>
        Server or client, at either end of a message
        <select name="peer" defaultValue="">
          <option value="">any</option>
          {[...nodes, ...clerks].map(({ address }) => (
            <option key={address} value={address}>
              {formatAddress(address)}
            </option>
          ))}
        </select>
      </label>
      <label>
        {Position} (empty: any)
        <input name="position" inputMode="numeric" autoComplete="off" />
      </label>
    </ActionFormDialog>
  );
}

/** Returns an error message if the input is invalid. */
function parseBreakpoint(data: FormData): Breakpoint | string {
  const [kind, peer, typed] = ['kind', 'peer', 'position'].map((name) => `${data.get(name) ?? ''}`);
  const position = typed?.trim() ? parseInstanceNumber(typed) : undefined;
  if (position === null) return 'The position must be a whole number, 0 or more.';
  const breakpoint = {
    ...(kind && { kind }),
    ...(peer && { peer: Number(peer) }),
    ...(position !== undefined && { position }),
  };
  return Object.keys(breakpoint).length > 0 ? breakpoint : 'Choose a kind, a server or a position.';
}
