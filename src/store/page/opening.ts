import type { StoreApi } from 'zustand/vanilla';
import type { TextFile } from '../../scenarios/foreign/read';
import type { Scenario } from '../../scenarios/format';
import type { Session } from '../session/session';
import { type CatalogueEntry, type Loaded, readScenario } from './catalogue';
import { type OpenableFile, textsIn } from './fileText';
import type { OpenForeign } from './foreign';
import type { OpenHistory } from './history';
import { looksLikeOrder } from './inOrder';
import type { LinkRequest } from './link';
import type { OpenLines } from './logLines';
import { orMeant } from './missing';
import type { Elsewhere, Scenarios } from './pageSession';
import { type Chosen, inWay, tellIfInstead, type Way, wayOf } from './ways';

interface OpeningOptions {
  readonly session: Session;
  readonly catalogue: readonly CatalogueEntry[];
  readonly foreign: StoreApi<Elsewhere | null>;
  loadScenario(id: string): Promise<Loaded>;
  openOrder(text: string): Promise<void>;
}

export interface Opening extends Pick<Scenarios, 'openText' | 'openFiles' | 'runUnder'> {
  openById(id: string, seed?: number | null, asks?: LinkRequest): Promise<void>;
  /** The run that is shown, in the way that a link asks for. */
  changeWay(asks: LinkRequest): Promise<void>;
}

/** Puts something else in the place of the run that is shown; what is bad is reported, and nothing on screen is lost. */
export function createOpening(options: OpeningOptions): Opening {
  const { session, catalogue, foreign, loadScenario } = options;

  async function openInWay(chosen: Chosen, way: Way | null): Promise<void> {
    const next = await inWay(chosen, way, loadScenario);
    session.open(next.scenario, next.id);
    tellIfInstead(session, next, chosen.scenario);
  }

  function present(): Chosen {
    const { scenario, scenarioId } = session.store.getState();
    return { scenario, id: scenarioId };
  }

  async function openTexts(files: readonly TextFile[]): Promise<void> {
    const [{ text }] = files as [TextFile];
    const isLong = files.some((file) => file.isLong);
    const loaded = isLong ? TOO_LONG : await readScenario(text);
    if ('scenario' in loaded) {
      foreign.setState(null, true);
      session.open(loaded.scenario, null);
      return;
    }
    if (!isLong && looksLikeOrder(text)) return options.openOrder(text);
    // What others write is read by code that few visits need.
    const [{ openOther }] = await Promise.all([
      import('./otherTexts'),
      import('../../scenarios/all'),
    ]);
    const opened = openOther(files);
    const other = opened && (!isLong || isLog(opened)) ? opened : null;
    if (!other) session.notices.report(loaded.problem);
    else if ('problem' in other) session.notices.report(other.problem);
    else {
      session.playback.pause();
      session.notices.report(null);
      foreign.setState(shownIn(other), true);
    }
  }

  return {
    openText: (text) => openTexts([{ name: '', text }]),
    async openFiles(files: readonly OpenableFile[]) {
      const texts = await textsIn(files);
      const bad = texts.find(({ problem }) => problem !== null)?.problem;
      if (bad) session.notices.report(bad);
      else if (texts.length > 0) await openTexts(texts);
    },
    async openById(id, seed = null, asks) {
      const loaded = orMeant(await loadScenario(id), id, catalogue);
      if ('problem' in loaded) return session.notices.report(loaded.problem);
      const scenario = withSeed(loaded.scenario, seed);
      await openInWay({ scenario, id }, asks ? wayOf(asks, scenario) : null);
    },
    runUnder: (protocol, preemption = 'wait') => openInWay(present(), { protocol, preemption }),
    async changeWay(asks) {
      const { scenario, id } = present();
      const way = wayOf(asks, scenario);
      if (way || asks.seed !== null)
        await openInWay({ scenario: withSeed(scenario, asks.seed), id }, way);
    },
  };
}

const TOO_LONG = { problem: { title: 'This cannot be opened', reason: 'expected at most 5 MiB' } };

/** The beginning of a log says much, that of anything else nothing. */
const isLog = (opened: object) => 'foreign' in opened || 'lines' in opened;

type Openable = { foreign: OpenForeign } | { history: OpenHistory } | { lines: OpenLines };

function shownIn(opened: Openable): Elsewhere {
  if ('foreign' in opened) return opened.foreign;
  return 'history' in opened ? opened.history : opened.lines;
}

export function withSeed(scenario: Scenario, seed: number | null): Scenario {
  return seed === null ? scenario : { ...scenario, cluster: { ...scenario.cluster, seed } };
}
