/** A link can be copied without its QR code, so no first screen waits for the encoder. */
export const loadQrCodes = (): Promise<typeof import('./qrCodes.ts')> => import('./qrCodes.ts');
