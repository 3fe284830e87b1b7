import type { Scenario } from '#engine/scenario/format/index';
import { looksLikePlaylist } from '#engine/session/lesson/playlistPlayer';
import { createSandboxScenario, getUsualTimers } from '#engine/session/sandbox/newRun';
import type { Session } from '#engine/session/session';
import type { Problem } from '#engine/session/state/state';
import type { ScenarioActions } from '../pageSession.ts';
import type { UrlOptions } from '../url/urlHash.ts';
import {
  type CatalogueEntry,
  loadScenarioFromText,
  type ScenarioLoadResult,
} from './loadScenario.ts';
import {
  applyProtocolVariant,
  type ChosenScenario,
  getVariantFromUrl,
  notifyIfSubstituted,
  type ProtocolVariant,
} from './protocolVariant.ts';
import { readDocument } from './readDocument.ts';
import { withScenarioSuggestion } from './suggestScenario.ts';

interface ScenarioOpenerOptions {
  readonly session: Session;
  readonly catalogue: Promise<readonly CatalogueEntry[]>;
  loadScenario(id: string): Promise<ScenarioLoadResult>;
  openScenarioFile(scenario: Scenario): Promise<void>;
  openPlaylist(text: string): Promise<void>;
  /**
   * Opens files that did not parse as a scenario, as logs to check or as a client history. If a
   * file turns out to be an invalid scenario after all, it reports `scenarioProblem`.
   */
  openImported(files: readonly File[], scenarioProblem: Problem): Promise<void>;
}

export interface ScenarioOpener
  extends Pick<ScenarioActions, 'openText' | 'openFiles' | 'switchProtocol'> {
  openById(id: string, seed?: number | null, urlOptions?: UrlOptions): Promise<void>;
  openSandbox(urlOptions?: UrlOptions): Promise<void>;
}

/**
 * Creates the actions that open a scenario, a file or a new sandbox in place of the current run.
 * Invalid input is reported and leaves the current run intact.
 */
export function createScenarioOpener(options: ScenarioOpenerOptions): ScenarioOpener {
  const { session, catalogue, loadScenario } = options;

  async function openWithVariant(
    chosen: ChosenScenario,
    variant: ProtocolVariant | null,
  ): Promise<void> {
    const next = await applyProtocolVariant(chosen, variant, loadScenario);
    session.open(next.scenario, next.id);
    notifyIfSubstituted(session, next, chosen.scenario);
  }

  function getCurrent(): ChosenScenario {
    const { scenario, scenarioId } = session.store.getState();
    return { scenario, id: scenarioId };
  }

  async function openFiles(files: readonly File[]): Promise<void> {
    const [first] = files;
    if (!first) return;
    const read = await readDocument(first);
    const loaded = read.ok
      ? loadScenarioFromText(read.text)
      : { problem: { title: `${first.name || 'This'} cannot be opened`, reason: read.reason } };
    if ('scenario' in loaded) await options.openScenarioFile(loaded.scenario);
    else if (read.ok && looksLikePlaylist(read.text)) await options.openPlaylist(read.text);
    else await options.openImported(files, loaded.problem);
  }

  return {
    openText: (text) => openFiles([new File([text], '')]),
    openFiles,
    async openById(id, seed = null, urlOptions) {
      const loaded = withScenarioSuggestion(await loadScenario(id), id, await catalogue);
      if ('problem' in loaded) return session.notices.report(loaded.problem);
      const scenario = withSeed(loaded.scenario, seed);
      await openWithVariant(
        { scenario, id },
        urlOptions ? getVariantFromUrl(urlOptions, scenario) : null,
      );
    },
    async openSandbox(urlOptions) {
      const usual = withSeed(createSandboxScenario(), urlOptions?.seed ?? null);
      const variant = urlOptions ? getVariantFromUrl(urlOptions, usual) : null;
      const timers = getUsualTimers((variant ?? usual.cluster).protocol);
      const scenario = { ...usual, cluster: { ...usual.cluster, timers } };
      session.playback.pause();
      await openWithVariant({ scenario, id: null }, variant);
      if (variant) session.playback.electFirstLeader();
    },
    switchProtocol: (protocol, preemption = 'wait') =>
      openWithVariant(getCurrent(), { protocol, preemption }),
  };
}

function withSeed(scenario: Scenario, seed: number | null): Scenario {
  return seed === null ? scenario : { ...scenario, cluster: { ...scenario.cluster, seed } };
}
