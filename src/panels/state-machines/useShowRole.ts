import { usePickServer } from '../../page/hooks/usePickServer';
import { usePageSession } from '../../page/hooks/useSession';
import { showDetailsTab, updateDetails } from '../../page/layout';
import type { Address } from '../../sim/address';
export interface ServerRoleChoice {
  readonly server: Address;
  readonly role: string;
}

/** Returns a function that pins a server's role, and shows it in the Inspector. */
export function useShowRole(): (choice: ServerRoleChoice, as: 'code' | 'chart') => void {
  const { layout, pickRole } = usePageSession();
  const pickServer = usePickServer();
  return function showRole({ server, role }, as) {
    pickServer(server);
    pickRole(role);
    showDetailsTab(layout, 'inspector');
    updateDetails(layout, { showsChart: as === 'chart' });
  };
}
