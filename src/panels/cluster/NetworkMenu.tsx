import type { ReactElement, ReactNode } from 'react';
import type { Command } from '../../page/commands/command';
import { formatKey } from '../../page/commands/keyLabels';
import { NETWORK_COMMANDS } from '../../page/commands/networkCommands';
import { PanelMenu } from '../../page/components/Panel';
import { useShortcutLookup } from '../../page/hooks/useCommand';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import type { NetworkConditions } from '../../sim/world';
import { MenuItem } from '../../ui/Menu';

/** The commands that affect the whole network. */
export function NetworkMenu(): ReactElement {
  return (
    <PanelMenu label="Network">
      {NETWORK_COMMANDS.map((command) => (
        <NetworkMenuItem key={command.id} command={command} />
      ))}
    </PanelMenu>
  );
}

/** Says how unreliable the network is, if it is. */
export function NetworkFaults(): ReactNode {
  const summary = useSession(({ snapshot }) => describeNetworkFaults(snapshot.world.weather));
  if (!summary) return null;
  return (
    <span className="cluster-faults" title={summary}>
      {summary}
    </span>
  );
}

function NetworkMenuItem({ command }: { readonly command: Command<null> }): ReactElement {
  const session = usePageSession();
  const isPossible = useSession(({ snapshot }) => command.isEnabled(snapshot, null));
  const [key] = useShortcutLookup()(command);
  return (
    <MenuItem
      label={command.label}
      shortcut={key && formatKey(key)}
      disabled={!isPossible}
      onSelect={() => command.perform(session, null)}
    />
  );
}

/** Lists the nonzero loss and duplication rates. */
function describeNetworkFaults({ loss, replyLoss, duplicate }: NetworkConditions): string {
  const percentage = (name: string, ratio: number) =>
    ratio > 0 ? [`${name} ${Math.round(ratio * 1000) / 10}\u00a0%`] : [];
  return [
    ...percentage('requests lost', loss),
    ...percentage('replies lost', replyLoss),
    ...percentage('doubled', duplicate),
  ].join(', ');
}
