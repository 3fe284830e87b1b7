import { Play, Power, RotateCcw } from 'lucide-react';
import type { ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { SANDBOX_CLICKS } from '../../../page/clicks/clickActions';
import { DETAILS_CLICKS } from '../../../page/clicks/detailsClicks';
import { usePageSession, useSession } from '../../../page/hooks/useSession';
import { hasDetails } from '../../../page/layout';
import type { Address } from '../../../sim/address';
import { formatAddress } from '../../../sim/address';

const OFFERS = {
  up: { verb: 'Crash', Icon: Power },
  crashed: { verb: 'Restart', Icon: RotateCcw },
  paused: { verb: 'Resume', Icon: Play },
};

/** More buttons than this share a row of the sidebar only without their icons. */
const MAX_WITH_ICONS = 3;

/** A button for each server, which does what a click on its disc does. */
export function ServerButtons(): ReactElement {
  const session = usePageSession();
  const statuses = useSession(
    useShallow(({ snapshot }) => snapshot.world.nodes.map(({ status }) => status)),
  );

  function press(server: Address): void {
    const { snapshot } = session.store.getState();
    const clicks = hasDetails(session.layout.getState()) ? DETAILS_CLICKS : SANDBOX_CLICKS;
    clicks.atServer(snapshot, server)?.perform(session);
  }

  return (
    <div className="server-buttons" data-many={statuses.length > MAX_WITH_ICONS}>
      {statuses.map((status, index) => {
        const server = index + 1;
        const { verb, Icon } = OFFERS[status];
        const name = `${verb} server ${formatAddress(server)}`;
        return (
          <button
            key={server}
            type="button"
            className="button"
            aria-label={name}
            title={name}
            data-mark={status === 'up' ? undefined : 'down'}
            onClick={() => press(server)}
          >
            <Icon size={15} aria-hidden="true" />
            <span translate="no">{formatAddress(server)}</span>
          </button>
        );
      })}
    </div>
  );
}
