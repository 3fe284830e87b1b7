import { formatThousands } from '../../paxos/ruleText';

/** The capacity of the largest code allowed. */
export const MAX_QR_CHARACTERS = 1465;

/** Explains why there is no QR code and how to get a shorter link. */
export function MissingCodeNote({ link }: { readonly link: string }) {
  if (link.length <= MAX_QR_CHARACTERS)
    return <p className="muted">The QR code needs a connection.</p>;
  return (
    <p className="muted">
      This link has {formatThousands(link.length)} characters. Links of up to{' '}
      {formatThousands(MAX_QR_CHARACTERS)} get a QR code. A link is short when it leads to a
      scenario that comes with this page, with little done or written by hand.
    </p>
  );
}
