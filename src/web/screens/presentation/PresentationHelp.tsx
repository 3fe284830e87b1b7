import { HelpFrame } from '../../dialogs/help/HelpFrame.tsx';
import { ShortcutTable } from '../../dialogs/help/ShortcutTable.tsx';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { getPresentationShortcuts } from '../../services/commands/shortcutHelp.ts';

/** Explains the diagrams and lists the presentation's shortcuts. */
export function PresentationHelp({ showsMaps }: { readonly showsMaps: boolean }) {
  const openForm = useSessionPart('openForm');
  const preferences = useSession((state) => state.preferences);
  return (
    <HelpFrame
      shortcuts={<ShortcutTable {...getPresentationShortcuts(preferences)} />}
      className="presentation-shortcuts"
      onClose={() => openForm(null)}
    >
      <p>
        Most diagrams are running simulations. Click or tap a message to drop it, even one that has
        arrived, or a server or its lane to crash it; <b>Back to the lesson</b> undoes that. A word
        with a dotted underline opens its definition, and <b>Code</b> shows the pseudo-code behind
        the slide.
      </p>
      {showsMaps && (
        <p>
          Each row of the log has that server’s <b>key/value store</b>: the result of what it has
          applied, which may be less than its log holds. Each client’s latest call is listed below.
        </p>
      )}
    </HelpFrame>
  );
}
