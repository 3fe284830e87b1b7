import { useActions, useSession } from '../../page/hooks/useSession';
import { HelpDialog } from '../sandbox/header/HelpDialog';
import { ShareDialog } from '../share/ShareDialog';
import { ActiveForm } from './ActiveForm';
import { GoToForm } from './GoToForm';

/** Renders the form or dialog that is currently open, if any. */
export function ActiveDialog() {
  const openForm = useActions('openForm');
  const form = useSession((state) => state.form);
  const close = () => openForm(null);
  if (!form) return null;
  switch (form.kind) {
    case 'help':
      return <HelpDialog onClose={close} />;
    case 'share':
      return <ShareDialog onClose={close} />;
    case 'code':
      // Rendered by `App`, so that it also appears over the presentation.
      return null;
    case 'goTo':
      return <GoToForm />;
    default:
      return <ActiveForm form={form} />;
  }
}
