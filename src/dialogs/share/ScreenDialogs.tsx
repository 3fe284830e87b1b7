import type { ReactElement, ReactNode } from 'react';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import { getPageUrl } from '../../page/url/pageUrl';
import { Dialog } from '../../ui/Dialog';
import { HelpFrame } from '../help/HelpFrame';
import { LinkSection } from './LinkSection';
import './share.css';

interface ScreenDialogsProps {
  /** The address of the screen, and a sentence on what it opens. */
  readonly hash: string;
  readonly shares: string;
  /** The help text. */
  readonly children: ReactNode;
}

/** Share and Help for a screen that has no run to share and no shortcuts. */
export function ScreenDialogs({ hash, shares, children }: ScreenDialogsProps): ReactElement | null {
  const openForm = useSessionPart('openForm');
  const kind = useSession(({ form }) => form?.kind);
  const close = (): void => openForm(null);
  if (kind === 'share')
    return (
      <Dialog title="Share" onClose={close}>
        <LinkSection link={getPageUrl(hash)} about={shares} />
      </Dialog>
    );
  if (kind !== 'help') return null;
  return (
    <HelpFrame onClose={close}>
      <p>{children}</p>
    </HelpFrame>
  );
}
