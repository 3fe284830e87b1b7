import type { SteppingMode } from '#engine/scenario/runKinds';
import type { Preferences } from '#engine/session/state/preferences';
import { MESSAGE_COMMANDS, SELECT_COMMAND, SERVER_COMMANDS } from './clusterCommands.ts';
import type { Command } from './command.ts';
import { formatKey, getActiveKeys, type LabelledCommand, NOTICE_KEY } from './keyLabels.ts';
import { NETWORK_COMMANDS } from './networkCommands.ts';
import { PAGE_COMMANDS } from './pageCommands.ts';
import { PRESENTATION_COMMANDS } from './presentationCommands.ts';

export interface ShortcutRow {
  readonly keys: readonly string[];
  /** What the keys do. It may have several lines if they have several alternative meanings. */
  readonly description: string;
}

export interface ShortcutGroup {
  readonly title: string;
  readonly rows: readonly ShortcutRow[];
}

/**
 * Returns the keyboard shortcuts for *Help*, grouped by where they apply. The group for lessons
 * lists only the keys that behave differently during a lesson.
 */
export function getAllShortcutGroups(preferences: Preferences): readonly ShortcutGroup[] {
  const goToNotice = { label: 'Go to the buttons of the notice or the caption', keys: NOTICE_KEY };
  const page = [...PAGE_COMMANDS.map(withHintAsLabel), ...NETWORK_COMMANDS, goToNotice];
  const rows = (commands: readonly LabelledCommand[], stepping: SteppingMode = 'events') =>
    rowsOf(commands, (command) => getActiveKeys(command, stepping, preferences));
  const events = rows(page);
  const same = new Set(events.map(textOf));
  return [
    { title: 'Everywhere', rows: events },
    {
      title: 'During a lesson',
      rows: rows(page, 'beats').filter((row) => !same.has(textOf(row))),
    },
    getPresentationShortcuts(preferences),
    { title: 'On any focused item', rows: rows([SELECT_COMMAND]) },
    { title: 'On a focused message', rows: rows(MESSAGE_COMMANDS) },
    { title: 'On a focused server', rows: rows(SERVER_COMMANDS) },
  ].filter((group) => group.rows.length > 0);
}

export function getPresentationShortcuts(preferences: Preferences): ShortcutGroup {
  const commands = PRESENTATION_COMMANDS.map(withHintAsLabel);
  return {
    title: 'In the presentation',
    rows: rowsOf(commands, (command) => getActiveKeys(command, 'events', preferences)),
  };
}

/**
 * Returns a command with its hint as its label. It is used in the table of shortcuts, for commands
 * whose hint is more informative than their button label.
 */
const withHintAsLabel = (command: Pick<Command<never>, 'hint' | 'keys'>): LabelledCommand => ({
  ...command,
  label: command.hint,
});

const textOf = ({ keys, description }: ShortcutRow) => `${keys.join(' ')} ${description}`;

/**
 * Builds the rows of a table of shortcuts. A key that is bound to several mutually exclusive
 * commands lists them all, and keys with the same commands share a row.
 */
function rowsOf(
  commands: readonly LabelledCommand[],
  keysFor: (command: LabelledCommand) => readonly string[],
): readonly ShortcutRow[] {
  const rows = new Map<string, string[]>();
  for (const key of new Set(commands.flatMap(keysFor))) {
    const labels = commands.filter((one) => keysFor(one).includes(key)).map(({ label }) => label);
    const description = describeAlternatives([...new Set(labels)]);
    rows.set(description, [...(rows.get(description) ?? []), formatKey(key)]);
  }
  return [...rows].map(([description, keys]) => ({ keys, description }));
}

/**
 * Joins the labels of the commands that share a key with "or". They go on separate lines if there
 * are more than two, or if a label has its own list or clause, which "or" would seem to continue.
 */
function describeAlternatives(labels: readonly string[]): string {
  const isPlainPair = labels.length <= 2 && !labels.some((label) => LIST_OR_CLAUSE.test(label));
  return labels
    .map((label, i) => (i === 0 ? label : lowercaseFirst(label)))
    .join(isPlainPair ? ' or ' : ',\nor ');
}

const LIST_OR_CLAUSE = /[,:;]| (and|or) /;
const lowercaseFirst = (text: string) => text[0]?.toLowerCase() + text.slice(1);
