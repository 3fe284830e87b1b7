import { useShallow } from 'zustand/react/shallow';
import type { Session } from '#engine/session/session';
import type { LogFieldId } from '../../diagrams/log/model/logSource.ts';
import { createKeptState } from '../../hooks/createKeptState.ts';
import { useSession, useSessionPart, useShowsAllDetails } from '../../hooks/useSession.ts';
import { type FieldSettings, listLogFields } from './logFieldChoice.ts';

const useToggled = createKeptState<FieldSettings['toggled']>({});

/**
 * Turns on a field of the sandbox's log, such as the duplicate table, as its item in the *More*
 * menu does.
 */
export const showLogField = ({ store }: Pick<Session, 'store'>, id: LogFieldId): void =>
  useToggled.getStore(store).setState({ [id]: true });

interface LogFieldChoice extends FieldSettings {
  readonly fields: readonly LogFieldId[];
  toggle(id: LogFieldId): void;
}

/**
 * Returns the fields (pieces of server state) that the sandbox's log shows, the user's settings for
 * them, and a function to toggle one.
 */
export function useLogFields(): LogFieldChoice {
  const [toggled, setToggled] = useToggled(useSessionPart('store'));
  const isDetailed = useShowsAllDetails();
  const fields = useSession(useShallow((state) => listLogFields(state, { toggled, isDetailed })));
  const toggle = (id: LogFieldId): void => setToggled({ [id]: !fields.includes(id) });
  return { fields, toggled, isDetailed, toggle };
}
