import { AlarmClock, CheckCheck, type LucideIcon, Play, Send } from 'lucide-react';
import { memo } from 'react';
import type { ProtocolName } from '../../cluster/settings';
import { SERVER_COMMANDS } from '../../page/commands/clusterCommands';
import type { Command } from '../../page/commands/command';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { toPhrase } from '../../paxos/phrase';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';

interface ButtonSpec {
  readonly id: string;
  readonly icon: LucideIcon;
  readonly label: string;
}

const BASIC_BUTTONS: readonly ButtonSpec[] = [
  { id: 'start', icon: Play, label: 'Start…' },
  { id: 'done', icon: CheckCheck, label: 'Done…' },
];

const MULTI_BUTTONS: readonly ButtonSpec[] = [
  { id: 'propose', icon: Send, label: 'Propose…' },
  { id: 'heartbeatCheck', icon: AlarmClock, label: 'Check' },
];

const PMMC_BUTTONS: readonly ButtonSpec[] = [
  { id: 'propose', icon: Send, label: 'Propose…' },
  { id: 'retryAll', icon: AlarmClock, label: 'Ask again' },
];

const BUTTONS: Readonly<Record<ProtocolName, readonly ButtonSpec[]>> = {
  basic: BASIC_BUTTONS,
  multi: MULTI_BUTTONS,
  pmmc: PMMC_BUTTONS,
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
      {BUTTONS[protocol].map((face) => {
        const action = SERVER_COMMANDS.find(({ id }) => id === face.id);
        return action && <ActionButton key={face.id} spec={face} action={action} server={server} />;
      })}
    </span>
  );
});

interface ActionButtonProps {
  readonly spec: ButtonSpec;
  readonly action: Command<Address>;
  readonly server: Address;
}

function ActionButton({ spec, action, server }: ActionButtonProps) {
  const session = usePageSession();
  const text = usePhraseFormatter();
  const possible = useSession(({ snapshot }) => action.isEnabled(snapshot, server));
  return (
    <button
      type="button"
      disabled={!possible}
      aria-label={`${action.label} at ${formatAddress(server)}`}
      title={text(toPhrase(action.hint))}
      onClick={() => action.perform(session, server)}
    >
      <spec.icon aria-hidden /> <span>{spec.label}</span>
    </button>
  );
}
