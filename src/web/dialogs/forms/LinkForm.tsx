import { cross } from 'd3-array';
import { type ReactElement, useState } from 'react';
import { capitalize } from '#protocols/shared/protocolLabels';
import { formatAddress } from '#simulator/address';
import { isLinkCut } from '#simulator/links';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { getCommand } from '../../services/commands/command.ts';
import { type DirectedLink, LINK_COMMANDS } from '../../services/commands/linkCommands.ts';
import { ActionFormDialog } from './ActionFormDialog.tsx';

const ENDS = ['from', 'to'] as const;

/** The form that cuts one direction of a network link, or heals it if it is already cut. */
export function LinkForm(): ReactElement {
  const session = usePageSession();
  const { nodes, cuts } = useSession(({ snapshot }) => snapshot.world);
  const links = cross(nodes, nodes, (from, to) => ({ from: from.address, to: to.address }));
  // Start with a link that is not cut, so that using the form twice does not heal the first cut.
  const whole = links.find(({ from, to }) => from !== to && !isLinkCut(cuts, from, to));
  const [link, setLink] = useState<DirectedLink>(whole ?? { from: 1, to: 2 });
  const isCut = isLinkCut(cuts, link.from, link.to);
  const command = getCommand(LINK_COMMANDS, isCut ? 'mend' : 'cut');

  function submit(): string | null {
    if (link.from === link.to) return 'Choose two different servers.';
    command.perform(session, link);
    return null;
  }

  return (
    <ActionFormDialog title="Cut or heal one link" submitLabel={command.label} submit={submit}>
      <p>{isCut ? 'This direction is cut.' : 'Only messages in this direction will be dropped.'}</p>
      {ENDS.map((end) => (
        <label key={end}>
          {capitalize(end)}
          <select
            value={link[end]}
            onChange={({ target }) => setLink({ ...link, [end]: Number(target.value) })}
          >
            {nodes.map(({ address }) => (
              <option key={address} value={address}>
                {formatAddress(address)}
              </option>
            ))}
          </select>
        </label>
      ))}
    </ActionFormDialog>
  );
}
