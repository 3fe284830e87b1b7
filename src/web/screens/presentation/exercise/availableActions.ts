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
import { isNetworkDamaged } from '#simulator/impairments';
import { isLinkCut } from '#simulator/links';
import { getNode, isHeld } from '#simulator/world';

export interface ExerciseAction {
  readonly verb: ActionVerb;
  /**
   * The text of the action's button. It is empty if the name of its row already says what happens,
   * as for a timer.
   */
  readonly label: string;
  readonly event: UntimedClusterEvent;
}

/** A message, timer or server, and what the student can do with it. */
export interface ActionRow {
  readonly key: string;
  readonly name: string;
  /** The name for screen readers, if `name` contains a symbol such as an arrow. */
  readonly spokenName?: string;
  readonly detail: string;
  readonly actions: readonly ExerciseAction[];
}

export interface ActionGroup {
  readonly title: string;
  readonly rows: readonly ActionRow[];
}

/**
 * The actions that an exercise's panel has buttons for. The others need a form, so they are
 * available only in the sandbox.
 */
const LISTED_VERBS: readonly ActionVerb[] = [
  ...(['deliver', 'drop', 'duplicate', 'hold', 'release', 'fire'] as const),
  ...(['kill', 'restart', 'pause', 'resume', 'partition', 'heal'] as const),
];

export const getSandboxOnlyVerbs = (allow: readonly ActionVerb[]): readonly ActionVerb[] =>
  allow.filter((verb) => !LISTED_VERBS.includes(verb));

/**
 * Returns the actions that the exercise allows and that are possible now, grouped into servers,
 * timers and messages. Empty rows and groups are left out.
 * @param showsDone whether each message's row shows the Done value that it carries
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

/**
 * Returns a row of actions for each message that is in flight or held. Messages to a crashed server
 * are left out if the exercise does not allow restarts.
 */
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

/** Returns the details to show for a message: its ballot or request id, its slot and its values. */
function describeContents(snapshot: Snapshot, message: ClusterMessage): string[] {
  const { values, reports } = describeMessage(message);
  const entries = [...values, ...reports].map(({ value }) =>
    formatShortValue(getLogEntryLabel(value).text),
  );
  const place = hasSingleInstance(snapshot) ? null : formatMessageSlots(message);
  // A decision is the same whichever ballot reached it, so leave the ballot out.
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
  return [...servers, ...when(isNetworkDamaged(world), network)];
}

const PROGRESS_VERBS: readonly ActionVerb[] = ['deliver', 'fire', 'restart', 'resume'];

/**
 * Whether an exercise with manual message delivery is stuck, meaning that no allowed action can
 * make any server or client take another step.
 */
export function isStuck(groups: readonly ActionGroup[], allow: readonly ActionVerb[]): boolean {
  const actions = groups.flatMap(({ rows }) => rows).flatMap((row) => row.actions);
  return (
    getSandboxOnlyVerbs(allow).length === 0 &&
    !actions.some(({ verb }) => PROGRESS_VERBS.includes(verb))
  );
}
