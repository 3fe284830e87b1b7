import { useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { LogFieldId } from '../../diagram-models/log/logSource';
import { useHasDetails, useSession } from '../../page/hooks/useSession';
import { getConfigurationChanges } from '../../session/queries/configurations';
import type { SessionState } from '../../session/state';

const BASIC_FIELDS: readonly LogFieldId[] = ['min', 'done', 'applied', 'store'];
const DETAILED_FIELDS: readonly LogFieldId[] = [
  'min',
  'max',
  'done',
  'applied',
  'store',
  'promise',
  'window',
];
const ALL_FIELDS: readonly LogFieldId[] = [...DETAILED_FIELDS, 'heard', 'duplicates'];

export interface LogFieldChoice {
  readonly fields: readonly LogFieldId[];
  /** What the user has switched on or off. */
  readonly toggled: Partial<Record<LogFieldId, boolean>>;
  /** Details is open, so fields count for more than slots. */
  readonly isDetailed: boolean;
  toggle(id: LogFieldId): void;
}

/** The fields of the sandbox's log. */
export function useLogFields(): LogFieldChoice {
  const [toggled, setToggled] = useState<LogFieldChoice['toggled']>({});
  const isDetailed = useHasDetails();
  const isDefault = (id: LogFieldId, state: SessionState): boolean =>
    isDetailed ? DETAILED_FIELDS.includes(id) : BASIC_FIELDS.includes(id) || isTopic(id, state);
  const fields = useSession(
    useShallow((state) => ALL_FIELDS.filter((id) => toggled[id] ?? isDefault(id, state))),
  );
  const toggle = (id: LogFieldId): void => setToggled({ ...toggled, [id]: !fields.includes(id) });
  return { fields, toggled, isDetailed, toggle };
}

/** The window explains when a reconfiguration takes effect. A slide can point at the other fields. */
function isTopic(id: LogFieldId, { snapshot, lesson }: SessionState): boolean {
  if (id === 'window') return getConfigurationChanges(snapshot).length > 0;
  return lesson.point?.some((target) => 'part' in target && target.part === id) ?? false;
}
