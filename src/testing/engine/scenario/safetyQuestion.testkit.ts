import type { RunPoint } from '#engine/scenario/explore/runPoint';
import {
  answerIsItSafe,
  type SafetyAnswer,
  type SafetyTools,
} from '#engine/scenario/explore/safetyAnswer';
import type { ClusterSettings } from '#engine/scenario/format/index';
import { createNewRun, createSandboxScenario } from '#engine/session/sandbox/newRun';
import type { ProtocolName } from '#protocols/api/settings';
import { getBundledScenarios } from './bundledScenarios.testkit.ts';
import { runExploration } from './requests.testkit.ts';

const { load } = getBundledScenarios('bugs');

/**
 * Returns the cluster settings of a new sandbox run under this protocol, with `settings` applied on
 * top.
 */
export const getSandboxCluster = (
  protocol: ProtocolName,
  settings: Partial<ClusterSettings> = {},
): ClusterSettings => ({
  ...createNewRun(createSandboxScenario(), { protocol }).cluster,
  ...settings,
});

/**
 * Runs the *Is it still safe?* check for a cluster as the page does, but searches in this thread
 * instead of a worker.
 */
export const askIsItSafe = (
  cluster: ClusterSettings,
  tools: Partial<SafetyTools> = {},
  own: RunPoint | null = null,
): Promise<SafetyAnswer> =>
  answerIsItSafe(cluster, own, {
    loadLesson: async (id) => load(`${id.replace('bugs/', '')}.json`),
    explore: async (request) => runExploration(request),
    onSearch() {},
    ...tools,
  });
