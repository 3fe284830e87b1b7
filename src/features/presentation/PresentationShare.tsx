import { useActions } from '../../page/hooks/useSession';
import { Dialog } from '../../ui/Dialog';
import { LinkAndEmbed } from '../share/LinkAndEmbed';

/** The part of the sandbox's Share dialog that applies to slides. */
export function PresentationShare() {
  const openForm = useActions('openForm');
  return (
    <Dialog title="Share" onClose={() => openForm(null)}>
      <LinkAndEmbed view="stage" />
    </Dialog>
  );
}
