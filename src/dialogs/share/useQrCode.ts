import { useEffect, useMemo, useState } from 'react';
import { loadCode } from '../../page/loadCode';
import type { QrCodeShape } from './encodeQrCode';

type Encoder = typeof import('./encodeQrCode');

/**
 * The code for a link. Undefined while the encoder is being downloaded, and null if that fails or the
 * link is too long.
 */
export function useQrCode(link: string | null): QrCodeShape | null | undefined {
  const [encoder, setEncoder] = useState<Encoder | null>();
  useEffect(() => {
    loadCode(() => import('./encodeQrCode')).then(setEncoder, () => setEncoder(null));
  }, []);
  return useMemo(
    () => (link ? (encoder ? encoder.encodeQrCode(link) : encoder) : null),
    [encoder, link],
  );
}
