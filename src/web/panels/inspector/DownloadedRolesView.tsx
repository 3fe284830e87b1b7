import type { ReactNode } from 'react';
import type { Address } from '#simulator/address';
import { useDownload } from '../../hooks/useDownload';
import { useSessionPart } from '../../hooks/useSession';

const loadRolesView = () => import('./ServerRolesView');

/** Few visits need a server's separate roles, so they are downloaded when a server is first expanded. */
export function DownloadedRolesView({ server }: { readonly server: Address }): ReactNode {
  const unfold = useSessionPart('unfold');
  const code = useDownload(loadRolesView, () => unfold(null));
  return code && <code.ServerRolesView server={server} />;
}
