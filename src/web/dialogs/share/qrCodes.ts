// Everything that needs the QR encoder, as one download.
export { LinkQrCode } from './LinkQrCode';
export { QrCodeDialog } from './QrCodeDialog';
