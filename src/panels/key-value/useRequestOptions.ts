import { createKeptState } from '../../page/hooks/createKeptState';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import { useProtocolTraits } from '../../page/hooks/useVocabulary';
import type { ClerkCallForm } from './clerkCalls';

export type RequestOptions = Pick<ClerkCallForm, 'first' | 'only' | 'autoplay'>;

const useChosenOptions = createKeptState<RequestOptions>({
  first: null,
  only: false,
  autoplay: true,
});

/** How requests are sent in the sandbox, with or without Details, and in Present. */
export function useRequestOptions(): readonly [RequestOptions, (options: RequestOptions) => void] {
  const [chosen, setChosen] = useChosenOptions(useSessionPart('store'));
  const serverCount = useSession(({ snapshot }) => snapshot.world.nodes.length);
  const { hasLeader } = useProtocolTraits();
  // The choice may have been made for another cluster.
  const isPossible = (chosen.first ?? 0) <= serverCount && (chosen.only || !hasLeader);
  return [isPossible ? chosen : { ...chosen, first: null, only: false }, setChosen];
}
