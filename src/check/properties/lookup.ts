import type { ProtocolName } from '../../cluster/settings';
import { SAFETY_PROPERTIES } from './all';
import type { SafetyProperty } from './property';

export function getClusterProperties(
  protocol: ProtocolName,
  hasClerks: boolean,
): readonly SafetyProperty[] {
  return SAFETY_PROPERTIES.filter(
    ({ protocols, needsClerks }) => protocols.includes(protocol) && (hasClerks || !needsClerks),
  );
}

export const findPropertyById = (id: string): SafetyProperty | undefined =>
  SAFETY_PROPERTIES.find((known) => known.id === id);

/** Matches the id or any alias. */
export const propertyHasName = (property: SafetyProperty | undefined, name: string): boolean =>
  property?.id === name || (property?.alsoKnownAs ?? []).includes(name);
