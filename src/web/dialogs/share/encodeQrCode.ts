import { encode } from 'uqr';

/** One unit per module, including the quiet zone. */
export interface QrCodeShape {
  readonly size: number;
  readonly path: string;
  /** Phones in the back row should not need to zoom. */
  readonly isCoarse: boolean;
}

/**
 * Estimates for a phone that needs three camera pixels per module. From the back row, six screen
 * sizes away, a full-screen code can have this many modules, or twice as many with 2× zoom.
 */
const MAX_COARSE_MODULES = 61;
const MAX_MODULES = 125;

/** The capacity of the largest code allowed. */
export const MAX_QR_CHARACTERS = 1465;

/** The blank border that a camera needs to find the code, in modules. */
const QUIET_ZONE = 4;

/**
 * The smallest code for `text`, with as much error correction as fits that size. Null if it would
 * be too dense.
 */
export function encodeQrCode(text: string): QrCodeShape | null {
  if (text.length > MAX_QR_CHARACTERS) return null;
  const { size, data } = encode(text, { ecc: 'L', boostEcc: true, border: QUIET_ZONE });
  const modules = size - 2 * QUIET_ZONE;
  if (modules > MAX_MODULES) return null;
  const squares = data.flatMap((row, y) =>
    row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : '')),
  );
  return { size, path: squares.join(''), isCoarse: modules <= MAX_COARSE_MODULES };
}
