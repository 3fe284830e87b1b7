import { describe, expect, test } from 'vitest';
import { DEFAULT_PREFERENCES } from '#engine/session/state/preferences';
import { MESSAGE_COMMANDS, SERVER_COMMANDS } from './clusterCommands.ts';
import { formatCommandTooltip } from './keyLabels.ts';
import { NETWORK_COMMANDS } from './networkCommands.ts';
import { getPageCommand, PAGE_COMMANDS } from './pageCommands.ts';
import { getAllShortcutGroups } from './shortcutHelp.ts';

const SILENT = { ...DEFAULT_PREFERENCES, letterKeys: false };

describe('a button’s tooltip', () => {
  test('names its shortcuts', () => {
    const title = (id: Parameters<typeof getPageCommand>[0]) =>
      formatCommandTooltip(getPageCommand(id), 'events', DEFAULT_PREFERENCES);
    expect(title('undo')).toBe('Undo the last action (U or Ctrl+Z)');
    expect(title('redo')).toBe('Redo (Ctrl+Y or Ctrl+Shift+Z)');
    expect(title('share')).toBe('Share: a link to this event, files, pictures');
  });

  test('names the lesson shortcuts during a lesson, and no disabled letter', () => {
    const step = getPageCommand('step');
    expect(formatCommandTooltip(step, 'events', SILENT)).toBe('Step forward (→ or Shift+→)');
    expect(formatCommandTooltip(step, 'beats', SILENT)).toBe('Step forward (Shift+→)');
    expect(formatCommandTooltip(getPageCommand('undo'), 'events', SILENT)).toBe(
      'Undo the last action (Ctrl+Z)',
    );
  });
});

describe('the help', () => {
  const rows = (title: string, preferences = DEFAULT_PREFERENCES) =>
    getAllShortcutGroups(preferences).find((group) => group.title === title)?.rows ?? [];

  test('lists each key once per context, however many commands it has', () => {
    for (const group of getAllShortcutGroups(DEFAULT_PREFERENCES)) {
      const keys = group.rows.flatMap((row) => row.keys);
      expect(new Set(keys).size, group.title).toBe(keys.length);
    }
    expect(rows('Everywhere')).toContainEqual({ keys: ['Space'], description: 'Play or pause' });
    expect(rows('On a focused server')).toContainEqual({
      keys: ['X'],
      description: 'Crash or restart',
    });
  });

  test('puts alternatives on separate lines unless they are two plain phrases', () => {
    const description = (title: string, key: string) =>
      rows(title).find(({ keys }) => keys.includes(key))?.description;
    expect(description('Everywhere', 'Esc')).toBe(
      'Show all panels again,\nor clear notices and the selection,\nor close Details',
    );
    expect(description('During a lesson', 'Esc')).toBe(
      'Show all panels again,\nor clear notices and the selection,\nor leave the lesson at this event',
    );
  });

  test('lists only the shortcuts that a lesson changes', () => {
    const lesson = rows('During a lesson');
    expect(lesson).toContainEqual({
      keys: ['→', 'PageDown'],
      description: 'Next slide of the lesson',
    });
    expect(lesson.flatMap(({ keys }) => keys)).not.toContain('Home');
  });

  test('includes every command that has a key', () => {
    const descriptions = getAllShortcutGroups(DEFAULT_PREFERENCES)
      .flatMap((group) => group.rows.map(({ description }) => description))
      .join('\n')
      .toLowerCase();
    const hints = [
      ...PAGE_COMMANDS.map(({ keys, hint }) => (keys ? hint : '')),
      ...[...NETWORK_COMMANDS, ...SERVER_COMMANDS, ...MESSAGE_COMMANDS].map(({ keys, label }) =>
        keys ? label : '',
      ),
    ];
    expect(hints.filter((text) => !descriptions.includes(text.toLowerCase()))).toEqual([]);
  });

  test('lists no disabled letter', () => {
    const keys = getAllShortcutGroups(SILENT).flatMap((group) =>
      group.rows.flatMap((row) => row.keys),
    );
    expect(keys).toContain('Space');
    expect(keys.filter((key) => key.length === 1 && !/[→←↑↓]/.test(key))).toEqual([]);
  });
});
