import { PROTOCOL_NAMES } from '../../cluster/protocols';
import { type WrongRuleCard, wrongRulesOf } from '../bugLab';
import { storyOf } from '../bugStory';
import { decodeScenario } from './decode';
import type { Scenario } from './types';

/** A scenario that comes with the page. */
export interface CatalogueEntry {
  /** Its path under `scenarios/`, without ".json"; also its name in a link. */
  readonly id: string;
  readonly title: string;
  readonly group: string;
  /** What it is about, in one sentence; for a lab test, preceded by how it differs from the lab’s. */
  readonly says: string;
  /** How long it is: a story has beats, everything else about so many events. */
  readonly beats?: number;
  readonly events?: number;
  /** Its place among the stories of the course, from 0. */
  readonly course?: number;
  /** What its wrong rule breaks. */
  readonly breaks?: Breaks;
}

/** A property that must always hold; that something is decided, applied or forgotten at all; or time and messages only. */
export type Breaks = 'safety' | 'progress' | 'nothing';

/** The folders in the order in which their groups are offered. */
const GROUPS: Readonly<Record<string, string>> = {
  '': 'Start here',
  multi: 'A stable leader (Multi-Paxos)',
  pmmc: 'Every role by itself (PMMC)',
  bugs: 'The bug lab: wrong on purpose',
  'mit-paxos': 'MIT 6.824 library tests',
  'mit-kvpaxos': 'MIT 6.824 key/value tests',
  dslabs: 'DSLabs Paxos lab tests (without 1 and 20–26)',
};

/** What the page shows first. */
const OPENING = 'opening';

/** The stories as a course tells them: one decision, many, the service on top, then a leader, how it is replaced, and its roles. */
const COURSE: readonly string[] = [
  'introduction',
  'introduction-wrong',
  'lost-decision',
  'hole-and-no-op',
  'who-may-forget',
  'life-of-an-append',
  'multi/stable-leader',
  'multi/split-leader',
  'multi/duel-retry',
  'multi/duel-backoff',
  'multi/duel-wait',
  'multi/returning-server',
  'multi/hole-takeover',
  'multi/hole-witness',
  'multi/hole-slides',
  'multi/late-rejections',
  'multi/late-rejections-wrong',
  'pmmc/late-rejections',
  'multi/clearing-3',
  'multi/clearing-5',
  'pmmc/roles',
  'pmmc/same-slot',
  'pmmc/decided-twice',
  'pmmc/takeover',
  'pmmc/duel',
  'pmmc/duel-backoff',
  'pmmc/duel-pings',
  'pmmc/reconfiguration',
  'pmmc/reconfiguration-idle',
  'pmmc/window-1',
  'pmmc/clearing',
  'pmmc/lease',
];

/** The stories of rules that cost time or messages, and after which everything still gets done. */
const HARMLESS: readonly string[] = [
  'bugs/asks-twice',
  'bugs/eager-filler',
  'bugs/multi-own-counter-only',
  'bugs/own-counter-only',
  'bugs/promise-needed-to-accept',
  'bugs/re-election-at-once',
];

/**
 * What the page offers, the opening first: a folder is a group. Throws when a file is no scenario.
 * @param eventsOf how many events a scenario has that is no story
 */
export function catalogueOf(
  files: ReadonlyMap<string, string>,
  eventsOf: (scenario: Scenario, id: string) => number,
): CatalogueEntry[] {
  const ids = [...files.keys()].sort((a, b) => rankOf(a) - rankOf(b) || compare(a, b));
  return ids.map((id) => {
    const scenario = scenarioOf(id, files.get(id) ?? '');
    const course = COURSE.indexOf(id);
    const breaks = breaksOf(id);
    return {
      id,
      title: scenario.title,
      group: groupOf(id),
      says: shortSummary(scenario.summary ?? ''),
      ...(scenario.playback?.step === 'beats'
        ? { beats: scenario.script.filter(({ verb }) => verb === 'say').length }
        : { events: eventsOf(scenario, id) }),
      ...(course >= 0 && { course }),
      ...(breaks && { breaks }),
    };
  });
}

function scenarioOf(id: string, text: string): Scenario {
  const decoded = decodeScenario(text);
  if (decoded.ok) return decoded.scenario;
  throw new Error(`${id}.json ${decoded.pointer}: ${decoded.reason}`);
}

/** The sentence that opens the summary of a test that checks less than the lab’s original. */
const LAB_CAVEAT = /^(Shortened|Looser than the lab|No takeover is tested): .*?\. /;

function shortSummary(summary: string): string {
  const caveat = LAB_CAVEAT.exec(summary)?.[0] ?? '';
  return caveat + firstSentence(summary.slice(caveat.length));
}

/** In the bug lab every summary begins with the same three words. */
function firstSentence(summary: string): string {
  const first = /^.*?[.!?](?=\s|$)/.exec(summary)?.[0] ?? summary;
  const says = first.replace(/^The wrong rule: /, '');
  // A register keeps its name: n_p.
  return /^\w_/.test(says) ? says : says.charAt(0).toUpperCase() + says.slice(1);
}

function breaksOf(id: string): Breaks | undefined {
  const rule = WRONG_RULES.get(id);
  if (!rule) return undefined;
  if (HARMLESS.includes(id)) return 'nothing';
  return rule.breaks === null ? 'progress' : 'safety';
}

/** The wrong rules by the scenarios that tell of them. */
const WRONG_RULES: ReadonlyMap<string, WrongRuleCard> = new Map(
  PROTOCOL_NAMES.flatMap((protocol) =>
    wrongRulesOf({ protocol, clerks: 1 }).map((rule) => [storyOf(protocol, rule.id), rule]),
  ),
);

function folderOf(id: string): string {
  return id.slice(0, Math.max(0, id.lastIndexOf('/')));
}

function groupOf(id: string): string {
  const folder = folderOf(id);
  return GROUPS[folder] ?? folder;
}

function rankOf(id: string): number {
  if (id === OPENING) return -1;
  const place = Object.keys(GROUPS).indexOf(folderOf(id));
  return place < 0 ? Number.MAX_SAFE_INTEGER : place;
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
