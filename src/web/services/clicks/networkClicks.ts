import { handleMessage } from '#engine/session/sandbox/networkRun';
import { findEnvelope } from '#simulator/world';
import { type ClickActions, SANDBOX_CLICKS } from './clickActions.ts';

/** In *Be the network*, a click delivers. The past takes none, so that a click too many does no harm. */
export const NETWORK_CLICKS: ClickActions = {
  atServer: SANDBOX_CLICKS.atServer,
  atMessage({ world }, id) {
    if (!findEnvelope(world, id)) return null;
    return { label: 'deliver it', perform: (session) => handleMessage(session, 'deliver', id) };
  },
};
