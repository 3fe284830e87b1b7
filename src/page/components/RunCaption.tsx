import type { ReactElement } from 'react';
import { getSlotFacts } from '../../check/recordFacts';
import { encodeOperation } from '../../paxos/kv';
import { useSession } from '../hooks/useSession';
import { ValueText } from './ValueText';

/** A caption names at most the values of the latest few calls. */
const RECENT_CALLS = 5;

/** A sentence about the current run, in which the values that the user has sent are chips. */
export function RunCaption({ text }: { readonly text: string }): ReactElement {
  const calls = useSession(({ snapshot }) => snapshot.facts.calls);
  const proposed = useSession(
    ({ snapshot, focus }) => getSlotFacts(snapshot.facts, focus).proposed,
  );
  return (
    <ValueText
      text={text}
      values={[...calls.slice(-RECENT_CALLS).map(encodeOperation), ...proposed]}
    />
  );
}
