import type { Address } from '#simulator/address';
import { usePickServer } from '../../hooks/usePickServer.ts';
import { usePageSession } from '../../hooks/useSession.ts';
import { showDetailsTab, updateDetails } from '../../services/layout.ts';
export interface ServerRoleChoice {
  readonly server: Address;
  readonly role: string;
}

/**
 * Returns a function that selects a server and one of its roles, and shows that role in the
 * Inspector.
 */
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
