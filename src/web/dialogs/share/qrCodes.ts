// Everything that needs the QR encoder, as one download.
export { LinkQrCode } from './LinkQrCode.tsx';
export { QrCodeDialog } from './QrCodeDialog.tsx';
