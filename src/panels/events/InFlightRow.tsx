import { ArrowDownToLine, Copy, type LucideIcon, Pause, Play, X } from 'lucide-react';
import { getMessageCategory } from '../../cluster/messages';
import { MESSAGE_COMMANDS } from '../../page/commands/clusterCommands';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { formatThousands } from '../../paxos/ruleText';
import {
  getMessageAccessibleName,
  getMessageSlot,
  getMessageTitle,
  isHeartbeat,
} from '../../session/snapshot/messageTitles';
import { getProtocolLabels } from '../../session/snapshot/protocolLabels';
import { formatAddress } from '../../sim/address';
import type { Micros } from '../../sim/time';
import { microsToMs } from '../../sim/time';
import { InlineMessageIcon } from '../../ui/InlineMessageIcon';
import type { EnvelopeInFlight } from './messagesInFlight';

interface InFlightRowProps {
  readonly envelope: EnvelopeInFlight;
  readonly now: Micros;
  /** Called after one of the row's buttons performed its action. */
  onAction(buttonKey: string): void;
}

const ICONS: Readonly<Record<string, LucideIcon>> = {
  drop: X,
  deliver: ArrowDownToLine,
  hold: Pause,
  release: Play,
  duplicate: Copy,
};

/** Hold and release share one button, because exactly one of them is possible. */
const getButtonKey = (action: string) => (action === 'release' ? 'hold' : action);

export function InFlightRow({ envelope, now, onAction }: InFlightRowProps) {
  const session = usePageSession();
  const snapshot = useSession((state) => state.snapshot);
  const selected = useSession(
    ({ selection }) => selection?.kind === 'message' && selection.id === envelope.id,
  );
  const showsAll = useSession(({ preferences }) => preferences.heartbeats === 'full');
  const text = usePhraseFormatter();
  const name = text(getMessageAccessibleName(envelope));
  const position = getProtocolLabels(snapshot.protocol).shortPosition;
  const seq = getMessageSlot(envelope.message);
  const target = { kind: 'message', id: envelope.id } as const;
  const wait = Math.max(0, Math.ceil(microsToMs(envelope.at - now)));
  return (
    <li
      className="in-flight"
      data-wire={envelope.id}
      data-routine={(!showsAll && isHeartbeat(envelope.message)) || undefined}
      data-selected={selected || undefined}
      onPointerEnter={() => session.hover(target)}
      onPointerLeave={() => session.hover(null)}
      onFocus={() => session.hover(target)}
      onBlur={() => session.hover(null)}
    >
      <button
        type="button"
        className="in-flight-name"
        aria-label={name}
        aria-pressed={selected}
        title={name}
        onClick={() => session.select(target)}
      >
        <InlineMessageIcon sign={getMessageCategory(envelope.message)} />
        <span className="mono">{text(getMessageTitle(envelope.message))}</span>
        <span>
          {formatAddress(envelope.from)} → {formatAddress(envelope.to)}
        </span>
        {seq !== null && (
          <span className="in-flight-seq">
            {position} {seq}
          </span>
        )}
      </button>
      <span className="in-flight-due">
        {envelope.held ? 'held' : `${formatThousands(wait)}\u00a0ms`}
      </span>
      <span className="in-flight-actions">
        {MESSAGE_COMMANDS.filter(({ id }) => id !== (envelope.held ? 'hold' : 'release')).map(
          (action) => {
            const Icon = ICONS[action.id] ?? X;
            return (
              <button
                key={action.id}
                type="button"
                className="button"
                data-slot={getButtonKey(action.id)}
                disabled={!action.isEnabled(snapshot, envelope.id)}
                aria-label={`${action.label}: ${name}`}
                title={`${action.label}: ${action.hint}`}
                onClick={() => {
                  action.perform(session, envelope.id);
                  onAction(getButtonKey(action.id));
                }}
              >
                <Icon size={14} aria-hidden="true" />
                <span className="in-flight-label">{action.label}</span>
              </button>
            );
          },
        )}
      </span>
    </li>
  );
}
