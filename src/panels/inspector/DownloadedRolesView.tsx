import type { ReactNode } from 'react';
import { useDownload } from '../../page/hooks/useDownload';
import { useSessionPart } from '../../page/hooks/useSession';
import type { Address } from '../../sim/address';

const loadRolesView = () => import('./ServerRolesView');

/** Few visits need a server's separate roles, so they are downloaded when a server is first expanded. */
export function DownloadedRolesView({ server }: { readonly server: Address }): ReactNode {
  const unfold = useSessionPart('unfold');
  const code = useDownload(loadRolesView, () => unfold(null));
  return code && <code.ServerRolesView server={server} />;
}
