import type { ProtocolName } from '#protocols/api/settings';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { isKnownBug } from './bugCatalogue.ts';

/**
 * Returns the id of the scenario that demonstrates a bug, such as `bugs/amnesia-np`. If several
 * protocols share the bug id, all but the first protocol add their name, as in
 * `bugs/multi-amnesia-np`.
 */
export function getBugLessonId(protocol: ProtocolName, id: string): string {
  const first = PROTOCOL_NAMES.find((name) => isKnownBug(name, id));
  return first !== undefined && first !== protocol ? `bugs/${protocol}-${id}` : `bugs/${id}`;
}
