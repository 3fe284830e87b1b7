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

/** A scenario to open, with its id. The id is null unless the scenario is bundled with the app. */
export interface ChosenScenario {
  readonly scenario: Scenario;
  readonly id: string | null;
  /**
   * Set if this scenario was substituted for the requested one, which cannot run under the
   * requested protocol.
   */
  readonly isSubstitute?: true;
}

/**
 * Returns the scenario adapted to another protocol and preemption policy. If it cannot run under
 * that protocol, the protocol's first lesson is returned instead.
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
 * Returns the protocol and preemption policy that a URL requests for a scenario. Returns null if it
 * requests neither, or only a policy for a protocol without a leader.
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

/**
 * Returns the preemption policy to use when a URL names a protocol but no policy. A cluster that
 * already uses that protocol keeps its policy, and any other gets `wait`.
 */
function defaultPreemption(
  protocol: ProtocolName | null,
  cluster: ClusterSettings,
): PreemptionPolicy {
  return cluster.protocol === protocol ? cluster.preemption : 'wait';
}
