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
      <p>Tab moves between servers, messages and panels. Enter or Space acts like a click.</p>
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
        Every server is a proposer, an acceptor and a learner. Click an arrow to drop its message, a
        server’s line to crash it at that moment, or a number in the log to go back to that round.
        With <b>Details</b> open, clicking an earlier event instead shows the code that ran.
      </p>
    </HelpFrame>
  );
}
