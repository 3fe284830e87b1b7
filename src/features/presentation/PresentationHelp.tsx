import { getPresentationShortcuts } from '../../page/commands/shortcutHelp';
import { useActions, useSession } from '../../page/hooks/useSession';
import { Dialog } from '../../ui/Dialog';
import { PaxosGlossary } from '../sandbox/header/PaxosGlossary';
import { ShortcutTable } from '../sandbox/header/ShortcutTable';
import '../sandbox/header/helpDialog.css';

/** Explains the diagrams and lists the presentation's shortcuts. */
export function PresentationHelp({ showsMaps }: { readonly showsMaps: boolean }) {
  const openForm = useActions('openForm');
  const preferences = useSession((state) => state.preferences);
  return (
    <Dialog title="What you see" className="stage-help" onClose={() => openForm(null)}>
      <p>
        Servers agree on a value in two phases: <b>prepare</b> asks for a promise, <b>accept</b> for
        a vote. Papers and labs call the messages of a leader P1A, P1B (its answer), P2A and P2B.
      </p>
      {showsMaps && (
        <p>
          Each row of the log has that server’s <b>key/value store</b>: the result of what it has
          applied, which may be less than its log holds. Each client’s latest call is listed below.
        </p>
      )}
      <PaxosGlossary />
      <ShortcutTable {...getPresentationShortcuts(preferences)} />
    </Dialog>
  );
}
