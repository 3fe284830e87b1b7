// The manual's links are written for the repository. This file finds where they lead in the site.
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import * as v from 'valibot';
import { decodeScenario, type Scenario } from '#engine/scenario/format/index';
import { createRun } from '#engine/scenario/run';
import { isAuthored, isPuzzle } from '#engine/scenario/runKinds';
import { encodeSharedRun } from '#engine/scenario/sharing/link/sharedRun';
import { createExperimentScenario, getExperiments } from '#engine/session/experiments/experiments';
import { createNetworkScenario } from '#engine/session/sandbox/networkRun';
import { createSandboxScenario } from '#engine/session/sandbox/newRun';

/** A link or a picture in a Markdown file of the manual. */
export interface MarkdownLink {
  /** The path of that Markdown file from the repository's root. */
  readonly file: string;
  readonly href: string;
  readonly text: string;
}

/** A link to this file opens the experiment whose title is the link's text. */
const EXPERIMENTS_FILE = 'src/engine/session/experiments/experiments.ts';

/** Returns the name of the HTML file that the build makes from a Markdown file of the manual. */
export const getPageName = (file: string): string =>
  file === 'docs/README.md' ? 'index.html' : `${posix.parse(file).name.toLowerCase()}.html`;

/**
 * Returns where a link leads in the built site, relative to the manual's folder. Returns null for a
 * file that exists only in the repository, such as a page for developers.
 * @throws if the link leads nowhere
 */
export function toSiteLink(root: string, { file, href, text }: MarkdownLink): string | null {
  if (/^(https?:|#)/.test(href)) return href;
  const [relativePath = '', hash = ''] = href.split('#');
  const path = posix.join(posix.dirname(file), relativePath);
  if (!existsSync(join(root, path))) throw new Error(`${file} links to ${href}, which is missing.`);

  /** Returns the page's address with these options, and with the link's own, which take precedence. */
  function toAddress(options: Record<string, string>): string {
    const all = { ...options, ...Object.fromEntries(new URLSearchParams(hash)) };
    const written = Object.entries(all).map(([name, value]) => (value ? `${name}=${value}` : name));
    return `../#${written.join('&')}`;
  }

  const [, scenario] = /^public\/scenarios\/(?!index\.)(.+)\.json$/.exec(path) ?? [];
  const [, playlist] = /^public\/playlists\/(.+)\.json$/.exec(path) ?? [];
  if (scenario) return toAddress({ view: chooseView(join(root, path)), scenario });
  if (playlist) return toAddress({ view: 'stage', playlist });
  if (path === EXPERIMENTS_FILE)
    return toAddress({ view: 'sandbox', run: encodeStart(findExperiment(file, text)) });
  if (path === 'index.html') return toAddress(hash ? {} : { view: 'home' });
  if (path.startsWith('public/')) return path.replace('public', '..');
  if (/^(docs\/[^/]+|CHANGELOG)\.md$/.test(path)) return getPageName(path) + (hash && `#${hash}`);
  if (/^docs\/[^/]+$/.test(path)) return posix.basename(path);
  return null;
}

/** Returns the screen that suits a scenario's file: the presentation if it has slides. */
function chooseView(path: string): 'stage' | 'sandbox' {
  const decoded = decodeScenario(readFileSync(path, 'utf8'));
  if (!decoded.ok) throw new Error(`${path}: ${decoded.reason}`);
  return isAuthored(decoded.scenario) && !isPuzzle(decoded.scenario) ? 'stage' : 'sandbox';
}

/** Returns the experiment with this title, in basic Paxos unless it needs a leader. */
function findExperiment(file: string, title: string): Scenario {
  const { cluster } = createSandboxScenario();
  for (const protocol of ['basic', 'multi'] as const) {
    const experiment = getExperiments(protocol).find((one) => one.title === title);
    if (experiment) return createExperimentScenario(experiment, { ...cluster, protocol });
  }
  const game = createNetworkScenario(cluster.peers);
  if (game.title === title) return game;
  throw new Error(`${file} links to the experiment "${title}", but no experiment has that title.`);
}

/** Encodes a scenario before its first event, as *Share* would. An experiment has no other address. */
function encodeStart(scenario: Scenario): string {
  const snapshot = createRun(scenario).initial;
  const path = { deviations: [], length: 0 };
  const start = { scenario, origin: null, path, cursor: 0, snapshot, selection: null };
  const link = encodeSharedRun(start, v.null());
  if (!link.ok) throw new Error(`${scenario.title}: ${link.reason}`);
  return link.text;
}
