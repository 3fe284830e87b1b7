import { useShallow } from 'zustand/react/shallow';
import type { LogFieldId } from '../../diagrams/log/model/logSource';
import { createKeptState } from '../../hooks/createKeptState';
import { useSession, useSessionPart, useShowsAllDetails } from '../../hooks/useSession';
import { type FieldSettings, listLogFields } from './logFieldChoice';

const useToggled = createKeptState<FieldSettings['toggled']>({});

interface LogFieldChoice extends FieldSettings {
  readonly fields: readonly LogFieldId[];
  toggle(id: LogFieldId): void;
}

/** The fields of the sandbox's log, and what the user has chosen about them. */
export function useLogFields(): LogFieldChoice {
  const [toggled, setToggled] = useToggled(useSessionPart('store'));
  const isDetailed = useShowsAllDetails();
  const fields = useSession(useShallow((state) => listLogFields(state, { toggled, isDetailed })));
  const toggle = (id: LogFieldId): void => setToggled({ [id]: !fields.includes(id) });
  return { fields, toggled, isDetailed, toggle };
}
