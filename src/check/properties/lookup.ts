import type { ProtocolName } from '../../cluster/settings';
import { lazy } from '../../lib/lazy';
import { BASIC_GC_PROPERTIES, PEER_PROPERTIES } from '../../protocols/basic/invariants/peer';
import { PROTOCOL_TRAITS } from '../../protocols/registry';
import type { SafetyProperty } from './property';
import { SINGLE_DECREE_PROPERTIES } from './singleDecree';

/** Checks for leaders and clerks are loaded with the first cluster that needs them. */
export const LAZY_CHECKS = lazy('what judges leaders and clerks', () => import('./all'));

const BASIC_ONLY_PROPERTIES: readonly SafetyProperty[] = [
  ...SINGLE_DECREE_PROPERTIES,
  ...PEER_PROPERTIES,
  ...BASIC_GC_PROPERTIES,
];

export const needsAllChecks = (protocol: ProtocolName, hasClerks: boolean): boolean =>
  hasClerks || PROTOCOL_TRAITS[protocol].hasLeader;

/** @throws NotLoadedError */
export function getClusterProperties(
  protocol: ProtocolName,
  hasClerks: boolean,
): readonly SafetyProperty[] {
  return (
    needsAllChecks(protocol, hasClerks)
      ? LAZY_CHECKS.get().SAFETY_PROPERTIES
      : BASIC_ONLY_PROPERTIES
  ).filter(
    ({ protocols, needsClerks }) => protocols.includes(protocol) && (hasClerks || !needsClerks),
  );
}

/** Searches only the properties loaded so far. */
export const findPropertyById = (id: string): SafetyProperty | undefined =>
  (LAZY_CHECKS.peek()?.SAFETY_PROPERTIES ?? BASIC_ONLY_PROPERTIES).find((known) => known.id === id);

/** Matches the id or any alias. */
export const propertyHasName = (property: SafetyProperty | undefined, name: string): boolean =>
  property?.id === name || (property?.alsoKnownAs ?? []).includes(name);
