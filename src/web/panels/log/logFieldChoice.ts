import type { SessionState } from '#engine/session/state/state';
import { getConfigurationChanges } from '#engine/snapshot/configurations';
import type { LogFieldId } from '../../diagrams/log/model/logSource.ts';

/**
 * All the pieces of server state that the sandbox's log can show, in display order. A cause comes
 * before its result, so the highest applied slot (`done`) precedes the garbage-collection point
 * (`min`).
 */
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
  /** The log fields that the user has explicitly turned on or off. */
  readonly toggled: Partial<Record<LogFieldId, boolean>>;
  /**
   * Whether the page's URL asks for all details. The log then shows extra fields where they fit.
   */
  readonly isDetailed: boolean;
}

/**
 * Returns the pieces of server state, such as the key/value store, that the sandbox's log shows
 * with the user's settings.
 */
export function listLogFields(
  state: SessionState,
  { toggled, isDetailed }: FieldSettings,
): readonly LogFieldId[] {
  const isDefault = (id: LogFieldId): boolean =>
    isDetailed ? DETAILED_FIELDS.includes(id) : BASIC_FIELDS.includes(id) || isTopic(id, state);
  return ALL_FIELDS.filter((id) => toggled[id] ?? isDefault(id));
}

/**
 * Whether the log must reserve width for this field, even if that narrows the timeline. Other
 * fields appear only where they fit.
 */
export const isEssentialField = (id: LogFieldId, { toggled, isDetailed }: FieldSettings): boolean =>
  !isDetailed || BASIC_FIELDS.includes(id) || toggled[id] === true;

/**
 * Whether a piece of server state is relevant to what is happening, so that the log shows it by
 * default. The proposal window (`window`) is relevant after a reconfiguration, because it explains
 * when that takes effect. Anything else is relevant while the slide highlights it.
 */
function isTopic(id: LogFieldId, { snapshot, lesson }: SessionState): boolean {
  if (id === 'window') return getConfigurationChanges(snapshot).length > 0;
  return lesson.point?.some((target) => 'part' in target && target.part === id) ?? false;
}
