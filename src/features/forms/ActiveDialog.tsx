import { useActions, useSession } from '../../page/hooks/useSession';
import { lazyComponent } from '../../ui/lazyComponent';
import { GoToForm } from './GoToForm';

const ActiveForm = lazyComponent(async () => (await import('./ActiveForm')).ActiveForm);
const HelpDialog = lazyComponent(
  async () => (await import('../sandbox/header/HelpDialog')).HelpDialog,
);
const ShareDialog = lazyComponent(async () => (await import('../share/ShareDialog')).ShareDialog);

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
      // Not loaded lazily, because users start typing immediately.
      return <GoToForm />;
    default:
      return <ActiveForm form={form} />;
  }
}
