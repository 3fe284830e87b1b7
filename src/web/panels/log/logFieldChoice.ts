import type { SessionState } from '#engine/session/state/state';
import { getConfigurationChanges } from '#engine/snapshot/configurations';
import type { LogFieldId } from '../../diagrams/log/model/logSource.ts';

/** A cause comes before its result: Done, and then Min. */
const ALL_FIELDS: readonly LogFieldId[] = [
  'promise',
  'window',
  'max',
  'done',
  'applied',
  'heard',
  'min',
  'store',
  'duplicates',
];
const BASIC_FIELDS: readonly LogFieldId[] = ['done', 'applied', 'min', 'store'];
const DETAILED_FIELDS: readonly LogFieldId[] = [...BASIC_FIELDS, 'max', 'promise', 'window'];

export interface FieldSettings {
  /** What the user has switched on or off. */
  readonly toggled: Partial<Record<LogFieldId, boolean>>;
  /** The address asks for all details, so further fields are shown where they fit. */
  readonly isDetailed: boolean;
}

/** The fields of the sandbox's log. */
export function listLogFields(
  state: SessionState,
  { toggled, isDetailed }: FieldSettings,
): readonly LogFieldId[] {
  const isDefault = (id: LogFieldId): boolean =>
    isDetailed ? DETAILED_FIELDS.includes(id) : BASIC_FIELDS.includes(id) || isTopic(id, state);
  return ALL_FIELDS.filter((id) => toggled[id] ?? isDefault(id));
}

/** Whether the field needs room even at the timeline's expense. */
export const isEssentialField = (id: LogFieldId, { toggled, isDetailed }: FieldSettings): boolean =>
  !isDetailed || BASIC_FIELDS.includes(id) || toggled[id] === true;

/** The window explains when a reconfiguration takes effect. A slide can point at the other fields. */
function isTopic(id: LogFieldId, { snapshot, lesson }: SessionState): boolean {
  if (id === 'window') return getConfigurationChanges(snapshot).length > 0;
  return lesson.point?.some((target) => 'part' in target && target.part === id) ?? false;
}
