import { type ReactNode, useMemo } from 'react';
import { encodeQrCode } from './encodeQrCode';
import { LinkTooLongNote } from './LinkTooLongNote';
import { QrCode } from './QrCode';

interface LinkQrCodeProps {
  readonly link: string;
  /** Shown below the code. */
  readonly children: ReactNode;
}

/** A link's QR code, or the reason why it has none. */
export function LinkQrCode({ link, children }: LinkQrCodeProps): ReactNode {
  const code = useMemo(() => encodeQrCode(link), [link]);
  if (!code) return <LinkTooLongNote link={link} />;
  return (
    <>
      <QrCode code={code} />
      {children}
    </>
  );
}
