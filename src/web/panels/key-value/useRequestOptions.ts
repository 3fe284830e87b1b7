import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { getPossibleOptions, type RequestOptions } from '#engine/session/state/requestOptions';
import { usePageSession } from '../../hooks/useSession';

/** How requests are sent in the sandbox, with or without Details, and in Present. */
export function useRequestOptions(): readonly [RequestOptions, (options: RequestOptions) => void] {
  const { store, setRequestOptions } = usePageSession();
  const options = useStore(
    store,
    useShallow(({ requestOptions, snapshot }) => getPossibleOptions(requestOptions, snapshot)),
  );
  return [options, setRequestOptions];
}
