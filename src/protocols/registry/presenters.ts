import type { ClusterSettings, ProtocolName } from '../api/settings.ts';
import type {
  ClusterCall,
  ClusterMessage,
  ClusterWorld,
  PaxosMessage,
  ServerData,
  ServerState,
} from '../api/world.ts';
import { basicPresenter } from '../basic/presenter/index.ts';
import { multiPresenter } from '../multi/presenter/index.ts';
import { pmmcPresenter } from '../pmmc/presenter/index.ts';
import { describeKvMessage, getKvMessageFields } from '../shared/kv/presenter.ts';
import type { Presenter, ProtocolTypes } from '../shared/presenter.ts';
import type { ProtocolLabels } from '../shared/protocolLabels.ts';
import type { MessageField, MessageView } from '../shared/viewModels.ts';
import { isPaxosMessage } from './messages.ts';
import { getProtocolOf } from './protocols.ts';

const PRESENTERS: Readonly<Record<ProtocolName, Presenter<ProtocolTypes>>> = {
  basic: basicPresenter,
  multi: multiPresenter,
  pmmc: pmmcPresenter,
};

/**
 * The types for a presenter of any protocol. They are unions over all protocols, so callers must
 * pass a presenter only the messages and state of its own protocol.
 */
export interface ClusterTypes {
  readonly message: ClusterMessage;
  readonly call: ClusterCall;
  readonly state: ServerState;
  readonly data: ServerData;
  readonly settings: ClusterSettings;
}

export const ALL_PRESENTERS: readonly Presenter<ClusterTypes>[] = Object.values(PRESENTERS);

export const getPresenter = (protocol: ProtocolName): Presenter<ClusterTypes> =>
  PRESENTERS[protocol];

export const getPresenterOf = (message: PaxosMessage): Presenter<ClusterTypes> =>
  getPresenter(getProtocolOf(message).name);

export function describeMessage(message: ClusterMessage): MessageView {
  return isPaxosMessage(message)
    ? getPresenterOf(message).describeMessage(message)
    : describeKvMessage(message);
}

/**
 * The envelope with its message reduced to what the receiver reads under the enabled bugs. It is
 * for labels only, and must not be given to the simulator.
 */
export function withMessageAsRead<T extends { readonly message: ClusterMessage }>(
  envelope: T,
  { broken }: Pick<ClusterWorld, 'broken'>,
): T {
  const { message } = envelope;
  if (!broken || !isPaxosMessage(message)) return envelope;
  const read = getPresenterOf(message).getMessageAsRead?.(message, broken) ?? message;
  return read === message ? envelope : { ...envelope, message: read };
}

/**
 * Returns a message's fields for display, apart from its kind and ballot. Long slot maps are cut to
 * the slots around `currentSlot`.
 */
export function getPayloadFields(
  message: ClusterMessage,
  labels: ProtocolLabels,
  currentSlot: number,
): readonly MessageField[] {
  return isPaxosMessage(message)
    ? getPresenterOf(message).getMessageFields(message, labels, currentSlot)
    : getKvMessageFields(message);
}

/**
 * Whether the message is an acknowledgement, a heartbeat or a retransmission. Diagrams draw such
 * messages only if they have an effect.
 */
export function isRoutineMessage(message: ClusterMessage): boolean {
  const { routine, category } = describeMessage(message);
  return category === 'ack' || (routine !== null && category !== 'reply');
}
