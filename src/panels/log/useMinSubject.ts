import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { LogSource } from '../../diagrams/log/model/logSource';
import { listSumServers } from '../../diagrams/log/model/minSum';
import { needsWideTimeline } from '../../diagrams/log/model/needsWideTimeline';
import { type Evidence, NO_EVIDENCE } from '../../narration/facts/evidence';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import type { SessionState } from '../../session/state/state';
import { resolveCaption } from '../../session/views/caption';

/** Whose Min the log works out: the server under the pointer, or else the caption's or the usual one. */
export function useMinSubject(): Pick<
  LogSource,
  'sumServers' | 'isCaptionOnMin' | 'hasOtherFocus'
> {
  const record = useSessionPart('record');
  function getEvidence(state: SessionState): Evidence {
    // At full speed no caption can be read, and the sum would flicker between servers.
    const isRushing = state.playing && state.captionTopic === 'event';
    return isRushing ? NO_EVIDENCE : resolveCaption(state, record).evidence;
  }
  const isCaptionOnMin = useSession((state) => getEvidence(state).state === 'min');
  const hasOtherFocus = useSession((state) => needsWideTimeline(state, state.keepsSending));
  const sumServers = useSession(
    useShallow((state) => {
      const pointed = state.hover && 'server' in state.hover ? [state.hover.server] : [];
      return [...pointed, ...listSumServers(state, getEvidence(state))];
    }),
  );
  return useMemo(
    () => ({ sumServers, isCaptionOnMin, hasOtherFocus }),
    [sumServers, isCaptionOnMin, hasOtherFocus],
  );
}
