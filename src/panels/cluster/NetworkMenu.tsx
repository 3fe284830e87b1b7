import type { ReactElement } from 'react';
import { NETWORK_COMMANDS } from '../../page/commands/clusterCommands';
import type { Command } from '../../page/commands/command';
import { formatKey } from '../../page/commands/keyLabels';
import { PanelMenu } from '../../page/components/Panel';
import { useShortcutLookup } from '../../page/hooks/useCommand';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import type { NetworkConditions } from '../../sim/world';
import { MenuItem } from '../../ui/Menu';

/** The commands that affect the whole network, beside its current faults. */
export function NetworkMenu(): ReactElement {
  const faultSummary = useSession(({ snapshot }) => describeNetworkFaults(snapshot.world.weather));
  return (
    <>
      {faultSummary && (
        <span className="cluster-faults" title={faultSummary}>
          {faultSummary}
        </span>
      )}
      <PanelMenu label="Network">
        {NETWORK_COMMANDS.map((command) => (
          <NetworkMenuItem key={command.id} command={command} />
        ))}
      </PanelMenu>
    </>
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
    ...percentage('loss', loss),
    ...percentage('answers lost', replyLoss),
    ...percentage('doubled', duplicate),
  ].join(', ');
}
