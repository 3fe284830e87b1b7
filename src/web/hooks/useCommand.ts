import { useStore } from 'zustand';
import type { Command } from '../services/commands/command.ts';
import { formatCommandTooltip, getActiveKeys } from '../services/commands/keyLabels.ts';
import {
  getPageCommand,
  type PageCommandContext,
  type PageCommandId,
} from '../services/commands/pageCommands.ts';
import { type PanelName, parsePanelName } from '../services/layout.ts';
import type { PageSession } from '../services/pageSession.ts';
import { usePageSession, useSession } from './useSession.ts';

/**
 * Returns the context in which a page command runs. Its `panel` is the panel that has the focus, or
 * the *Cluster* panel if none has.
 */
export function getCommandContext({ layout }: PageSession): PageCommandContext {
  const name = document.activeElement?.closest<HTMLElement>('[data-region]')?.dataset.region;
  return { layout, panel: parsePanelName(name ?? '') ?? 'Cluster' };
}

/** Returns a lookup of a command's current keyboard shortcuts. */
export function useShortcutLookup(): (command: Pick<Command<never>, 'keys'>) => readonly string[] {
  const stepping = useSession((state) => state.lesson.stepping);
  const preferences = useSession((state) => state.preferences);
  return (command) => getActiveKeys(command, stepping, preferences);
}

/** A command's tooltip, including its current shortcuts. */
export function useCommandTitle(command: Pick<Command<never>, 'hint' | 'keys' | 'label'>): string {
  const stepping = useSession((state) => state.lesson.stepping);
  const preferences = useSession((state) => state.preferences);
  return formatCommandTooltip(command, stepping, preferences);
}

/**
 * Returns the label, tooltip, enabled state and click handler for a button that runs a page
 * command. Pass `panel` if the button is inside a panel.
 */
export function useCommand(id: PageCommandId, panel?: PanelName) {
  const session = usePageSession();
  const command = getPageCommand(id);
  const title = useCommandTitle(command);
  const getContext = () => ({ ...getCommandContext(session), ...(panel && { panel }) });
  useStore(session.layout);
  return {
    label: command.label,
    title,
    isPossible: useSession((state) => command.isEnabled(state, getContext())),
    perform: () => command.perform(session, getContext()),
  };
}
