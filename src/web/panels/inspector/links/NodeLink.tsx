import type { Address } from '#simulator/address';
import { formatAddress } from '#simulator/address';
import { useSession } from '../../../hooks/useSession.ts';
import { SelectionLink } from './SelectionLink.tsx';

/** A server's name, linked to its state in the given slot. A clerk's name is plain text. */
export function NodeLink({ address, seq }: { address: Address; seq: number | null }) {
  const servers = useSession((state) => state.snapshot.world.nodes.length);
  if (address > servers) return <span>{formatAddress(address)}</span>;
  const target =
    seq === null
      ? ({ kind: 'server', server: address } as const)
      : ({ kind: 'cell', server: address, seq } as const);
  return <SelectionLink target={target}>{formatAddress(address)}</SelectionLink>;
}
