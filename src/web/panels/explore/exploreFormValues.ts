import { parseCondition } from '#engine/scenario/explore/parseCondition';
import type { ProofClusterSize } from '#engine/scenario/explore/proofs';
import type { SearchBounds } from '#engine/scenario/explore/types';
import type { ClusterSettings, Condition } from '#engine/scenario/format/index';
import { toAsciiDigits } from '#lib/typedNumber';
import { getProtocol } from '#protocols/registry/protocols';
import { formatThousands } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import type { StartChoice } from './searchStarts';

/** The form field for one search bound. */
export interface BoundField {
  readonly key: keyof SearchBounds;
  readonly label: string;
  readonly help: string;
  /** An empty field means that there is no bound. */
  readonly mayBeEmpty: boolean;
  /** Shown only if applications call basic Paxos directly. */
  readonly requiresDoneCalls?: true;
}

/** Bounds on the number of faults and timeouts. */
const FAULT_BOUND_FIELDS: readonly BoundField[] = [
  {
    key: 'timeouts',
    label: 'Timers that fire',
    help: 'Each can fire at any time: a retry, a leader timeout, a heartbeat.',
    mayBeEmpty: false,
  },
  {
    key: 'rounds',
    label: 'Highest round',
    help: 'No server goes beyond it: 2 allows ballot 2.S1, but not 3.S1.',
    mayBeEmpty: true,
  },
  {
    key: 'dones',
    label: 'Calls of Done',
    help: 'By any application, up to any instance it has heard of.',
    mayBeEmpty: false,
    requiresDoneCalls: true,
  },
  {
    key: 'crashes',
    label: 'Crashes',
    help: 'Each may be followed by a restart.',
    mayBeEmpty: false,
  },
  {
    key: 'losses',
    label: 'Messages lost',
    help: 'Rarely needed: a message that is never delivered has the same effect.',
    mayBeEmpty: false,
  },
  {
    key: 'duplications',
    label: 'Messages duplicated',
    help: 'Any message, at any later time.',
    mayBeEmpty: false,
  },
];

export function getFaultBoundFields({
  protocol,
  clerks,
}: Pick<ClusterSettings, 'protocol' | 'clerks'>): readonly BoundField[] {
  const allowsDoneCalls = clerks === 0 && getProtocol(protocol).calls.includes('done');
  return FAULT_BOUND_FIELDS.filter(
    ({ requiresDoneCalls }) => allowsDoneCalls || !requiresDoneCalls,
  );
}

/** Limits on the size of the search. Hitting one means that nothing is proved. */
export const SEARCH_LIMIT_FIELDS: readonly BoundField[] = [
  { key: 'depth', label: 'Steps', help: 'From the start. Empty: any number.', mayBeEmpty: true },
  { key: 'states', label: 'States', help: 'About 60 bytes each.', mayBeEmpty: true },
  { key: 'seconds', label: 'Seconds', help: 'Then it reports how far it got.', mayBeEmpty: true },
];

/** Lists the bounds in one line, omitting those that are 0 or empty. */
export function summarizeBounds(
  fields: readonly BoundField[],
  bounds: ExploreFormValues['bounds'],
): string {
  const set = fields.filter(({ key }) => !['', '0'].includes(bounds[key].trim()));
  if (set.length === 0) return 'nothing but deliveries';
  return set
    .map(({ key, label }) => `${label.toLowerCase()}: ${grouped(bounds[key].trim())}`)
    .join(', ');
}

const grouped = (text: string): string =>
  /^\d+$/.test(text) ? formatThousands(Number(text)) : text;

export type GoalKind = 'differ' | 'decided' | 'alone' | 'leads' | 'noLeader' | 'text';

/** Raw field values. */
export interface ExploreFormValues {
  /** Null until the user chooses. */
  readonly from: StartChoice | null;
  readonly aim: 'violation' | 'goal';
  readonly goal: GoalFormValues;
  /** A condition as JSON text; empty for none. */
  readonly prune: string;
  readonly shortest: boolean;
  readonly bounds: Readonly<Record<keyof SearchBounds, string>>;
}

/** The goal of a search: a predefined condition or a custom one. */
export interface GoalFormValues {
  readonly kind: GoalKind;
  readonly server: string;
  readonly position: string;
  /** Empty means any value. */
  readonly value: string;
  /** Used if `kind` is 'text'. */
  readonly text: string;
}

export const GOAL_OPTIONS: readonly {
  readonly kind: GoalKind;
  readonly label: string;
  readonly fields: readonly ('server' | 'position' | 'value')[];
  readonly requiresLeader?: true;
}[] = [
  { kind: 'differ', label: 'two servers decide different values', fields: [] },
  { kind: 'decided', label: 'a server has decided', fields: ['server', 'position', 'value'] },
  {
    kind: 'alone',
    label: 'others have decided, and a server has not',
    fields: ['server', 'position'],
  },
  {
    kind: 'leads',
    label: 'this server leads, and no other',
    fields: ['server'],
    requiresLeader: true,
  },
  { kind: 'noLeader', label: 'nobody leads', fields: [], requiresLeader: true },
  { kind: 'text', label: 'something else, as in a scenario file', fields: [] },
];

const DEFAULT_BOUNDS: ExploreFormValues['bounds'] = {
  timeouts: '2',
  rounds: '2',
  dones: '0',
  crashes: '0',
  losses: '0',
  duplications: '0',
  depth: '',
  states: '2000000',
  seconds: '60',
};

export function getDefaultExploreForm({
  protocol,
}: Pick<ClusterSettings, 'protocol'>): ExploreFormValues {
  return {
    from: null,
    aim: 'violation',
    goal: {
      kind: 'decided',
      server: 'S1',
      position: String(getProtocol(protocol).first),
      value: '',
      text: '',
    },
    prune: '',
    shortest: true,
    // A follower must miss two heartbeat checks before it runs for leader.
    bounds: getProtocol(protocol).hasLeader ? { ...DEFAULT_BOUNDS, timeouts: '4' } : DEFAULT_BOUNDS,
  };
}

/** Uses the condition syntax of scenario files. */
export function formatGoalCondition({
  kind,
  server,
  position,
  value,
  text,
}: GoalFormValues): string {
  const seq = Number(toAsciiDigits(position));
  const status = { peer: server, seq, is: 'decided', ...(value !== '' && { value }) };
  switch (kind) {
    case 'differ':
      return '{ "violated": "SD-agreement" }';
    case 'decided':
      return toInlineJson({ status });
    case 'alone':
      return toInlineJson({
        all: [{ decided: { seq, peers: { atLeast: 1 } } }, { not: { status } }],
      });
    case 'leads':
      return toInlineJson({ leader: server });
    case 'noLeader':
      return '{ "leader": null }';
    case 'text':
      return text;
  }
}

function toInlineJson(value: unknown): string {
  return JSON.stringify(value, null, 1).replace(/\n\s*/g, ' ');
}

/** The parsed values, or the invalid field and the reason. */
export type ExploreFormParseResult =
  | {
      readonly bounds: SearchBounds;
      readonly goal: Condition | null;
      readonly prune: Condition | null;
    }
  | { readonly field: keyof SearchBounds | 'goal' | 'prune'; readonly reason: string };

export function parseExploreForm(
  choices: ExploreFormValues,
  cluster: ClusterSettings,
): ExploreFormParseResult {
  const bounds: Partial<Record<keyof SearchBounds, number>> = {};
  for (const { key, label, mayBeEmpty } of [
    ...getFaultBoundFields(cluster),
    ...SEARCH_LIMIT_FIELDS,
  ]) {
    const text = choices.bounds[key].trim().replace(/[\s\u00a0\u202f]/g, '');
    if (text === '' && mayBeEmpty) continue;
    const number = Number(toAsciiDigits(text));
    if (text === '' || !Number.isInteger(number) || number < 0 || number > MAX_BOUND)
      return { field: key, reason: `${label}: a whole number, like 2.` };
    bounds[key] = number;
  }
  const conditions: { goal: Condition | null; prune: Condition | null } = {
    goal: null,
    prune: null,
  };
  const asked = [
    ['goal', choices.aim === 'goal' ? formatGoalCondition(choices.goal) : ''],
    ['prune', choices.prune.trim()],
  ] as const;
  for (const [field, text] of asked) {
    if (text === '' && !(field === 'goal' && choices.aim === 'goal')) continue;
    const read = parseCondition(text, cluster);
    if (!('condition' in read)) {
      const at = read.place ? `At ${read.place}: ` : '';
      return { field, reason: `${at}${read.reason}.` };
    }
    conditions[field] = read.condition;
  }
  return { bounds, ...conditions };
}

const MAX_BOUND = 1_000_000_000;

export function getServerNames({ peers }: Pick<ClusterSettings, 'peers'>): readonly string[] {
  return Array.from({ length: peers }, (_, i) => formatAddress(i + 1));
}

/** Small enough for the search to finish at once. */
export function getDefaultProofSize(protocol: ClusterSettings['protocol']): ProofClusterSize {
  return {
    protocol,
    acceptors: 3,
    proposers: getProtocol(protocol).hasLeader ? 2 : 3,
    rounds: 1,
  };
}
