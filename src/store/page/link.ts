import type { ProtocolName } from '../../cluster/settings';
import type { Preemption } from '../../protocol/multi';
import { OFFERED, POLICIES } from '../session/protocols';
import { type Column, type RegionName, readColumns, regionNamed, VIEWS, type View } from './layout';

/** What a link asks for: `#scenario=mit-paxos/t-p01-basic&seed=3&theme=dark`, `#protocol=multi&preemption=retry`. */
export interface LinkRequest {
  readonly scenario: string | null;
  readonly seed: number | null;
  readonly theme: string | null;
  /** Run it under this protocol and policy, as the controls in the header do. */
  readonly protocol: ProtocolName | null;
  readonly preemption: Preemption | null;
  /** `regions=cluster;timeline,log`: what is on the screen, and where; `full=log`: what fills it. */
  readonly regions: readonly Column[] | null;
  readonly full: RegionName | null;
  /** `view=stage`: for being told; `view=bench`: everything. */
  readonly view: View | null;
  /** Do not begin to play by itself. */
  readonly paused: boolean;
  /** Patterns by which log lines are read. */
  readonly lines: string | null;
  /** A whole run, as the Share dialog writes it; it stands for itself. */
  readonly run: string | null;
  /** A running order, as the overview of the stage writes it. */
  readonly order: string | null;
  /** The id of a draft in this browser. */
  readonly draft: string | null;
}

/** The address of a run, behind the page's own. */
export const runHash = (text: string, view?: View) => `#${view ? `view=${view}&` : ''}run=${text}`;
export const orderHash = (text: string) => `#order=${text}`;

export const speakerHash = (pair: string) => `#speaker=${pair}`;

/** The name of the pair of windows whose speaker's one this address opens; null for any other address. */
export const speakerPairOf = (hash: string): string | null =>
  /^#speaker=([a-z0-9]{1,40})$/.exec(hash)?.[1] ?? null;

/** Whether the address asks to follow the files of `paxoscope watch`. */
export const asksToFollow = (hash: string): boolean => /^#(.*&)?watch(&|$)/.test(hash);

const MOST_CHARACTERS = 40_000;
const MOST_SEED = 0xffff_ffff;

/** Reads the part of the address behind `#`; whatever makes no sense is left out. */
export function readLink(hash: string): LinkRequest {
  const parameters = new URLSearchParams(asWritten(hash.slice(0, MOST_CHARACTERS)));
  const seedText = parameters.get('seed') ?? '';
  const seed = /^\d{1,10}$/.test(seedText) ? Number(seedText) : null;
  return {
    scenario: parameters.get('scenario'),
    seed: seed !== null && seed <= MOST_SEED ? seed : null,
    theme: parameters.get('theme'),
    protocol: offered(OFFERED, parameters.get('protocol')),
    preemption: offered(POLICIES, parameters.get('preemption')),
    regions: readColumns(parameters.get('regions') ?? ''),
    full: regionNamed(parameters.get('full') ?? '') ?? null,
    view:
      VIEWS.find((view) => view === parameters.get('view')) ??
      (parameters.has('order') ? 'stage' : null),
    paused: parameters.has('paused'),
    lines: parameters.get('lines'),
    run: parameters.get('run'),
    order: parameters.get('order'),
    draft: parameters.get('draft'),
  };
}

/** The options of an address, each as it is written: `seed=3`, `paused`. */
export const optionsIn = (hash: string): readonly string[] =>
  asWritten(hash).split('&').filter(Boolean);

/**
 * As the page wrote it: messengers encode it, once or twice, and the end of a sentence may have become a part of it. No link of
 * ours ends in such a character.
 */
function asWritten(hash: string): string {
  let text = hash.replace(/^#/, '');
  for (let i = 0; i < 3 && !text.includes('=') && /%(25)*3D/i.test(text); i++) text = decoded(text);
  return text.replaceAll('&amp;', '&').replace(/(%[\da-f]{2}|[^\w%-])+$/i, '');
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function offered<V>(choices: readonly { readonly value: V }[], text: string | null): V | null {
  return choices.find(({ value }) => value === text)?.value ?? null;
}
