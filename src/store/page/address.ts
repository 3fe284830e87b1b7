import { sameJson } from '../../base/json';
import { PROTOCOLS } from '../../cluster/protocols';
import type { Cluster } from '../../scenarios/format';
import type { Layout, View } from './layout';
import { type LinkRequest, optionsIn, readLink } from './link';

/** Whether a link says what to open, and not only how to show it. */
export const namesContent = ({ scenario, run, order, draft }: LinkRequest): boolean =>
  [scenario, run, order, draft].some((option) => option !== null);

/** The options that open a built-in scenario with this cluster. `original` is its cluster as shipped, if known. */
export function scenarioOptions(id: string, cluster: Cluster, original?: Cluster): string[] {
  const { seed, protocol, preemption } = cluster;
  const options = [`scenario=${id}`];
  if (seed !== original?.seed) options.push(`seed=${seed}`);
  if (protocol === original?.protocol && preemption === original.preemption) return options;
  options.push(`protocol=${protocol}`);
  if (PROTOCOLS[protocol].hasLeader) options.push(`preemption=${preemption}`);
  return options;
}

/** The display options of an address that are still in effect. */
export function displayOptions(hash: string, layout: Layout, theme: string): string[] {
  const link = readLink(hash);
  const inEffect = new Map([
    ['paused', true],
    ['theme', link.theme === theme],
    ['full', link.full === layout.full],
    ['regions', sameJson(link.regions, layout.columns)],
  ]);
  return optionsIn(hash).filter((option) => inEffect.get(nameOf(option)));
}

/** The same address in another view. */
export const withView = (hash: string, view: View): string =>
  hashOf(
    view,
    optionsIn(hash).filter((option) => nameOf(option) !== 'view'),
  );

export const hashOf = (view: View, options: readonly string[]): string =>
  `#${[`view=${view}`, ...options].join('&')}`;

const nameOf = (option: string): string => option.replace(/=.*/, '');
