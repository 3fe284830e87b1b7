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

/** The sandbox's cluster under this protocol, with these settings. */
export const getSandboxCluster = (
  protocol: ProtocolName,
  settings: Partial<ClusterSettings> = {},
): ClusterSettings => ({
  ...createNewRun(createSandboxScenario(), { protocol }).cluster,
  ...settings,
});

/** Asks "Is it still safe?" as the page does, but searches in this thread. */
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
