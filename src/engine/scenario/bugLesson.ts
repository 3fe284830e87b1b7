import type { ProtocolName } from '#protocols/api/settings';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { isKnownBug } from './bugCatalogue.ts';

/**
 * If several protocols share a bug id, the lesson id includes the protocol name for all but the
 * first.
 */
export function getBugLessonId(protocol: ProtocolName, id: string): string {
  const first = PROTOCOL_NAMES.find((name) => isKnownBug(name, id));
  return first !== undefined && first !== protocol ? `bugs/${protocol}-${id}` : `bugs/${id}`;
}
