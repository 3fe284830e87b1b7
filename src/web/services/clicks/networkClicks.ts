import { handleMessage } from '#engine/session/sandbox/networkRun';
import { findEnvelope } from '#simulator/world';
import { type ClickActions, SANDBOX_CLICKS } from './clickActions.ts';

/**
 * What clicks on the diagrams do in *Be the network*, where clicking a message delivers it. Clicks
 * on the past do nothing, so an accidental extra click is harmless.
 */
export const NETWORK_CLICKS: ClickActions = {
  atServer: SANDBOX_CLICKS.atServer,
  atMessage({ world }, id) {
    if (!findEnvelope(world, id)) return null;
    return { label: 'deliver it', perform: (session) => handleMessage(session, 'deliver', id) };
  },
};
