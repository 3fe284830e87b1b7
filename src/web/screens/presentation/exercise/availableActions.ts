import { getOfferedTimers } from '#engine/scenario/exercise/offeredTimers';
import type { ActionVerb, Challenge } from '#engine/scenario/format/index';
import type { Snapshot } from '#engine/scenario/run';
import type { UntimedClusterEvent } from '#engine/scenario/sharing/deviations';
import { REQUIRED_SERVER_STATUS } from '#engine/scenario/stepEvents';
import { hasSingleInstance } from '#engine/session/views/presentationViews';
import { getMessageTag } from '#engine/snapshot/messageTitles';
import type { ClusterMessage } from '#protocols/api/world';
import { formatMessageSlots, getMessageCategory } from '#protocols/registry/messages';
import { describeMessage, withMessageAsRead } from '#protocols/registry/presenters';
import { formatShortValue } from '#protocols/shared/ruleText';
import { getLogEntryLabel } from '#protocols/shared/valueLabels';
import { type Address, formatAddress } from '#simulator/address';
import { isLinkCut } from '#simulator/links';
import { getNode, isHeld } from '#simulator/world';

export interface ExerciseAction {
  readonly verb: ActionVerb;
  /** Empty if the row's name already says what happens. */
  readonly label: string;
  readonly event: UntimedClusterEvent;
}

/** A message, timer or server, and what the student can do with it. */
export interface ActionRow {
  readonly key: string;
  readonly name: string;
  /** A screen reader says this instead of a name with a symbol. */
  readonly spokenName?: string;
  readonly detail: string;
  readonly actions: readonly ExerciseAction[];
}

export interface ActionGroup {
  readonly title: string;
  readonly rows: readonly ActionRow[];
}

/** The other verbs need a form, which the sandbox has. */
const LISTED_VERBS: readonly ActionVerb[] = [
  ...(['deliver', 'drop', 'duplicate', 'hold', 'release', 'fire'] as const),
  ...(['kill', 'restart', 'pause', 'resume', 'partition', 'heal'] as const),
];

export const getSandboxOnlyVerbs = (allow: readonly ActionVerb[]): readonly ActionVerb[] =>
  allow.filter((verb) => !LISTED_VERBS.includes(verb));

/**
 * Everything that is both offered and possible now. Empty rows and groups are left out.
 * @param showsDone each message says which Done it carries
 */
export function getActionGroups(
  snapshot: Snapshot,
  challenge: Challenge,
  showsDone = false,
): ActionGroup[] {
  const { allow } = challenge;
  // Messages come last, so that the other buttons stay in place as that list changes.
  const groups = [
    { title: 'Servers', rows: getServerRows(snapshot) },
    { title: 'Timers', rows: getTimerRows(snapshot, challenge) },
    { title: 'Messages in flight', rows: getMessageRows(snapshot, allow, showsDone) },
  ];
  const allowed = (row: ActionRow): ActionRow[] => {
    const actions = row.actions.filter(({ verb }) => allow.includes(verb));
    return actions.length > 0 ? [{ ...row, actions }] : [];
  };
  return groups
    .map(({ title, rows }) => ({ title, rows: rows.flatMap(allowed) }))
    .filter(({ rows }) => rows.length > 0);
}

export const getMessageRowKey = (id: number): string => `message ${id}`;
export const getServerRowKey = (server: Address): string => `server ${server}`;

const when = <T>(condition: boolean, item: T): T[] => (condition ? [item] : []);

/** Leaves out messages to a server that has crashed for good. */
function getMessageRows(
  snapshot: Snapshot,
  allow: readonly ActionVerb[],
  showsDone: boolean,
): ActionRow[] {
  const { world } = snapshot;
  return [...world.wires, ...world.held]
    .filter(({ to }) => allow.includes('restart') || getNode(world, to).status !== 'crashed')
    .sort((a, b) => a.id - b.id)
    .map((envelope) => withMessageAsRead(envelope, world))
    .map(({ id, from, to, message }) => {
      const { status } = getNode(world, to);
      const { name, done } = describeMessage(message);
      const action = (verb: 'deliver' | 'drop' | 'duplicate' | 'hold' | 'release', label: string) =>
        ({ verb, label, event: { type: verb, wire: id } }) as const;
      return {
        key: getMessageRowKey(id),
        name: `${name} ${formatAddress(from)} → ${formatAddress(to)}`,
        spokenName: `${name} ${formatAddress(from)} to ${formatAddress(to)}`,
        detail: [
          ...describeContents(snapshot, message),
          ...when(showsDone && done !== undefined, `Done ${done}`),
          ...when(status === 'crashed', `${formatAddress(to)} has crashed`),
        ].join(', '),
        actions: [
          ...when(status !== 'paused', action('deliver', 'Deliver')),
          action('drop', 'Drop'),
          action('duplicate', 'Duplicate'),
          isHeld(world, id) ? action('release', 'Release') : action('hold', 'Hold'),
        ],
      };
    });
}

/** The ballot or request id, the slot and the values. */
function describeContents(snapshot: Snapshot, message: ClusterMessage): string[] {
  const { values, reports } = describeMessage(message);
  const entries = [...values, ...reports].map(({ value }) =>
    formatShortValue(getLogEntryLabel(value).text),
  );
  const place = hasSingleInstance(snapshot) ? null : formatMessageSlots(message);
  // A decision holds whichever ballot reached it.
  const tag = getMessageCategory(message) === 'decided' ? '' : getMessageTag(message);
  return [tag, place ?? '', ...entries].filter(Boolean);
}

function getTimerRows(snapshot: Snapshot, challenge: Challenge): ActionRow[] {
  return getOfferedTimers(challenge, snapshot)
    .map(({ node, name, label }): ActionRow => {
      const [kind = '', instance] = name.split(' ');
      const words = kind.replace(/[A-Z]/g, (char) => ` ${char.toLowerCase()}`);
      return {
        key: `timer ${node} ${name}`,
        name: label ?? `Fire ${formatAddress(node)}’s ${words.replace('clerk ', '')} timer`,
        detail:
          label || instance === undefined || hasSingleInstance(snapshot)
            ? ''
            : `instance ${instance}`,
        actions: [{ verb: 'fire', label: '', event: { type: 'fire', node, timer: name } }],
      };
    })
    .sort((a, b) => (a.key < b.key ? -1 : 1));
}

const STATUS_ACTIONS = [
  ['kill', 'Crash', 'crash'],
  ['restart', 'Restart', 'restart'],
  ['pause', 'Suspend', 'pause'],
  ['resume', 'Resume', 'resume'],
] as const;

function getServerRows({ world }: Snapshot): ActionRow[] {
  const servers = world.nodes.map(({ address: node, status }): ActionRow => {
    const others = world.nodes.map(({ address }) => address).filter((other) => other !== node);
    const possible = STATUS_ACTIONS.filter(([, , type]) =>
      REQUIRED_SERVER_STATUS[type].some((required) => required === status),
    );
    return {
      key: getServerRowKey(node),
      name: formatAddress(node),
      detail: '',
      actions: [
        ...possible.map(([verb, label, type]) => ({ verb, label, event: { type, node } })),
        ...when<ExerciseAction>(
          others.some((other) => !isLinkCut(world.cuts, node, other)),
          {
            verb: 'partition',
            label: 'Isolate',
            event: { type: 'partition', groups: [others, [node]] },
          },
        ),
      ],
    };
  });
  const network: ActionRow = {
    key: 'network',
    name: 'Network',
    detail: '',
    actions: [{ verb: 'heal', label: 'Heal', event: { type: 'heal' } }],
  };
  const isDamaged = world.cuts.length > 0 || world.nodes.some(({ deaf }) => deaf);
  return [...servers, ...when(isDamaged, network)];
}

const PROGRESS_VERBS: readonly ActionVerb[] = ['deliver', 'fire', 'restart', 'resume'];

/** With manual delivery: no allowed action can make any server or client run again. */
export function isStuck(groups: readonly ActionGroup[], allow: readonly ActionVerb[]): boolean {
  const actions = groups.flatMap(({ rows }) => rows).flatMap((row) => row.actions);
  return (
    getSandboxOnlyVerbs(allow).length === 0 &&
    !actions.some(({ verb }) => PROGRESS_VERBS.includes(verb))
  );
}
