import type { StoreApi } from 'zustand/vanilla';
import { looksLikePlaylist } from '../features/lecture/playlistPlayer';
import type { OpenedLogLines } from '../features/trace-viewer/logLines';
import type { OpenedHistory } from '../features/trace-viewer/openHistory';
import type { OpenedTrace } from '../features/trace-viewer/traceState';
import type { Scenario } from '../scenario/format';
import { createSandboxScenario } from '../session/newRun';
import type { Session } from '../session/session';
import type { TextFile } from '../trace-import/parseLog';
import { type CatalogueEntry, loadScenarioFromText, type ScenarioLoadResult } from './loadScenario';
import type { ImportedContent, ScenarioActions } from './pageSession';
import {
  applyProtocolVariant,
  type ChosenScenario,
  getVariantFromUrl,
  notifyIfSubstituted,
  type ProtocolVariant,
} from './protocolVariant';
import { type OpenableFile, readTextFiles } from './readFiles';
import { withScenarioSuggestion } from './suggestScenario';
import type { UrlOptions } from './urlHash';

interface ScenarioOpenerOptions {
  readonly session: Session;
  readonly catalogue: readonly CatalogueEntry[];
  readonly imported: StoreApi<ImportedContent | null>;
  loadScenario(id: string): Promise<ScenarioLoadResult>;
  openPlaylist(text: string): Promise<void>;
}

export interface ScenarioOpener
  extends Pick<ScenarioActions, 'openText' | 'openFiles' | 'switchProtocol'> {
  openById(id: string, seed?: number | null, urlOptions?: UrlOptions): Promise<void>;
  openSandbox(urlOptions?: UrlOptions): Promise<void>;
  /** Reruns the current scenario with the protocol variant that the URL asks for. */
  applyUrlVariant(urlOptions: UrlOptions): Promise<void>;
}

/**
 * Opens content in place of the current run. Invalid input is reported and leaves the current run
 * intact.
 */
export function createScenarioOpener(options: ScenarioOpenerOptions): ScenarioOpener {
  const { session, catalogue, imported, loadScenario } = options;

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

  async function openTexts(files: readonly TextFile[]): Promise<void> {
    const [{ text }] = files as [TextFile];
    const isLong = files.some((file) => file.isLong);
    const loaded = isLong ? TOO_LONG : loadScenarioFromText(text);
    if ('scenario' in loaded) {
      imported.setState(null, true);
      session.open(loaded.scenario, null);
      return;
    }
    if (!isLong && looksLikePlaylist(text)) return options.openPlaylist(text);
    const { openTraceOrHistory } = await import('../features/trace-viewer');
    const opened = openTraceOrHistory(files);
    const other = opened && (!isLong || isLog(opened)) ? opened : null;
    if (!other) session.notices.report(loaded.problem);
    else if ('problem' in other) session.notices.report(other.problem);
    else {
      session.playback.pause();
      session.notices.report(null);
      imported.setState(getImportedContent(other), true);
    }
  }

  return {
    openText: (text) => openTexts([{ name: '', text }]),
    async openFiles(files: readonly OpenableFile[]) {
      const texts = await readTextFiles(files);
      const bad = texts.find(({ problem }) => problem !== null)?.problem;
      if (bad) session.notices.report(bad);
      else if (texts.length > 0) await openTexts(texts);
    },
    async openById(id, seed = null, urlOptions) {
      const loaded = withScenarioSuggestion(await loadScenario(id), id, catalogue);
      if ('problem' in loaded) return session.notices.report(loaded.problem);
      const scenario = withSeed(loaded.scenario, seed);
      await openWithVariant(
        { scenario, id },
        urlOptions ? getVariantFromUrl(urlOptions, scenario) : null,
      );
    },
    openSandbox(urlOptions) {
      const scenario = withSeed(createSandboxScenario(), urlOptions?.seed ?? null);
      const variant = urlOptions ? getVariantFromUrl(urlOptions, scenario) : null;
      session.playback.pause();
      return openWithVariant({ scenario, id: null }, variant);
    },
    switchProtocol: (protocol, preemption = 'wait') =>
      openWithVariant(getCurrent(), { protocol, preemption }),
    async applyUrlVariant(urlOptions) {
      const { scenario, id } = getCurrent();
      const variant = getVariantFromUrl(urlOptions, scenario);
      if (variant || urlOptions.seed !== null)
        await openWithVariant({ scenario: withSeed(scenario, urlOptions.seed), id }, variant);
    },
  };
}

const TOO_LONG = { problem: { title: 'This cannot be opened', reason: 'expected at most 5 MiB' } };

/** A truncated log is still useful; other truncated files are not. */
const isLog = (opened: object) => 'imported' in opened || 'lines' in opened;

type Openable = { imported: OpenedTrace } | { history: OpenedHistory } | { lines: OpenedLogLines };

function getImportedContent(opened: Openable): ImportedContent {
  if ('imported' in opened) return opened.imported;
  return 'history' in opened ? opened.history : opened.lines;
}

export function withSeed(scenario: Scenario, seed: number | null): Scenario {
  return seed === null ? scenario : { ...scenario, cluster: { ...scenario.cluster, seed } };
}
