import { AlarmClock, CheckCheck, type LucideIcon, Play, Send } from 'lucide-react';
import { memo } from 'react';
import { SERVER_COMMANDS } from '../../page/commands/clusterCommands';
import type { Command } from '../../page/commands/command';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { toPhrase } from '../../paxos/phrase';
import { getPresenter } from '../../protocols/presenters';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';

const ICONS: Readonly<Record<string, LucideIcon>> = {
  start: Play,
  done: CheckCheck,
  propose: Send,
  heartbeatCheck: AlarmClock,
  retryAll: AlarmClock,
};

interface ServerCardActionsProps {
  readonly server: Address;
  readonly protocol: Snapshot['protocol'];
}

/** Buttons for a server's most common commands, usable by pointer, keyboard and touch. */
export const ServerCardActions = memo(function ServerCardActions({
  server,
  protocol,
}: ServerCardActionsProps) {
  return (
    <span className="card-tools" data-protocol={protocol}>
      {getPresenter(protocol).cardCommands.map(({ id, label }) => {
        const action = SERVER_COMMANDS.find((command) => command.id === id);
        return action && <ActionButton key={id} label={label} action={action} server={server} />;
      })}
    </span>
  );
});

interface ActionButtonProps {
  readonly label: string;
  readonly action: Command<Address>;
  readonly server: Address;
}

function ActionButton({ label, action, server }: ActionButtonProps) {
  const session = usePageSession();
  const text = usePhraseFormatter();
  const Icon = ICONS[action.id] ?? Play;
  const possible = useSession(({ snapshot }) => action.isEnabled(snapshot, server));
  return (
    <button
      type="button"
      disabled={!possible}
      aria-label={`${action.label} at ${formatAddress(server)}`}
      title={text(toPhrase(action.hint))}
      onClick={() => action.perform(session, server)}
    >
      <Icon aria-hidden /> <span>{label}</span>
    </button>
  );
}
