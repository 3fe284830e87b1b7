import { useSession } from '../../hooks/useSession.ts';
import { getAllShortcutGroups } from '../../services/commands/shortcutHelp.ts';
import { HelpFrame } from './HelpFrame.tsx';
import { RunHash } from './RunHash.tsx';
import { ShortcutTable } from './ShortcutTable.tsx';

/** A short introduction and the keyboard shortcuts. */
export function HelpDialog({ onClose }: { onClose(): void }) {
  const preferences = useSession((state) => state.preferences);
  const shortcuts = (
    <>
      <p>Tab leads to servers, messages and panels; Enter and Space do there what a click does.</p>
      <div className="help-tables">
        {getAllShortcutGroups(preferences).map((group) => (
          <ShortcutTable key={group.title} {...group} />
        ))}
      </div>
      <RunHash />
    </>
  );
  return (
    <HelpFrame shortcuts={shortcuts} onClose={onClose}>
      <p>
        Every server is proposer, acceptor and learner. Click an arrow to drop its message, a lane
        to crash its server at that moment, or a number in the log to go back to that round. With{' '}
        <b>Details</b>, a click on the past shows the code that ran instead.
      </p>
    </HelpFrame>
  );
}
