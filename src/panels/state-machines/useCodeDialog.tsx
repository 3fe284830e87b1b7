import { type ReactNode, useState } from 'react';
import { useDownload, usePrefetch } from '../../page/hooks/useDownload';
import type { Address } from '../../sim/address';

const loadCodeDialog = () => import('../inspector/roles/CodeDialog');

/** An open chart or dialog stays with its server while the strip goes on to another. */
export interface ServerRole {
  readonly server: Address;
  readonly role: string;
}

/** The dialog with a role's pseudo-code, while it is open, and the function that opens it. */
export function useCodeDialog(seq: number): readonly [ReactNode, (opened: ServerRole) => void] {
  const [opened, open] = useState<ServerRole | null>(null);
  const close = (): void => open(null);
  const code = useDownload(opened && loadCodeDialog, close);
  usePrefetch(loadCodeDialog);
  const dialog = opened && code && (
    <code.CodeDialog subject={{ server: opened.server, seq }} role={opened.role} onClose={close} />
  );
  return [dialog, open];
}
