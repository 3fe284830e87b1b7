import type { ClusterSettings, Scenario } from '#engine/scenario/format/index';
import { canRunWithProtocol, withProtocol } from '#engine/session/sandbox/switchProtocol';
import type { Session } from '#engine/session/session';
import type { ProtocolName } from '#protocols/api/settings';
import { getProtocol } from '#protocols/registry/protocols';
import type { PreemptionPolicy } from '#protocols/shared/preemption';
import type { UrlOptions } from '../url/urlHash.ts';
import type { ScenarioLoadResult } from './loadScenario.ts';

export type ProtocolVariant = Pick<ClusterSettings, 'preemption'> & {
  readonly protocol: ProtocolName;
};

/** `id` is null unless the scenario is bundled. */
export interface ChosenScenario {
  readonly scenario: Scenario;
  readonly id: string | null;
  /** This scenario replaces the requested one. */
  readonly isSubstitute?: true;
}

/**
 * A scenario written for a single protocol is replaced by the requested protocol's first lesson.
 */
export async function applyProtocolVariant(
  chosen: ChosenScenario,
  variant: ProtocolVariant | null,
  loadScenario: (id: string) => Promise<ScenarioLoadResult>,
): Promise<ChosenScenario> {
  if (!variant) return chosen;
  if (canRunWithProtocol(chosen.scenario, variant.protocol))
    return { ...chosen, scenario: withProtocol(chosen.scenario, variant) };
  const other = getProtocol(variant.protocol).firstLesson;
  const lesson = await loadScenario(other);
  if ('problem' in lesson) return chosen;
  return { scenario: withProtocol(lesson.scenario, variant), id: other, isSubstitute: true };
}

export function notifyIfSubstituted(
  session: Session,
  { isSubstitute, scenario }: ChosenScenario,
  asked: Scenario,
): void {
  if (isSubstitute)
    session.notices.showToast(
      `“${asked.title}” is written for one protocol only. Here is a lesson of the other: “${scenario.title}”.`,
    );
}

/**
 * Returns null if the URL asks for no variant, or only for a preemption policy in a leaderless
 * protocol.
 */
export function getVariantFromUrl(
  { protocol, preemption }: UrlOptions,
  { cluster }: Scenario,
): ProtocolVariant | null {
  if (protocol === null && (preemption === null || !getProtocol(cluster.protocol).hasLeader))
    return null;
  return {
    protocol: protocol ?? cluster.protocol,
    preemption: preemption ?? defaultPreemption(protocol, cluster),
  };
}

/** A cluster that already uses the protocol keeps its policy. */
function defaultPreemption(
  protocol: ProtocolName | null,
  cluster: ClusterSettings,
): PreemptionPolicy {
  return cluster.protocol === protocol ? cluster.preemption : 'wait';
}
