import { randomId } from '../../../../services/browser.ts';

/** A message channel between two windows of one browser. */
export interface WindowChannel<Message> {
  /**
   * Sends a message to the other window. It does nothing after `close`, because a caller may still
   * have been preparing a message at that point.
   */
  send(message: Message): void;
  /**
   * Whether the other window is known to be open. It is false if we have no reference to that
   * window and can reach it only by broadcast.
   */
  isPartnerOpen(): boolean;
  close(): void;
}

interface ChannelPacket {
  /** Identifies the pair of windows, as one browser may run several lectures. */
  readonly pair: string;
  readonly sender: string;
  readonly nth: number;
  readonly word: unknown;
}

/**
 * Opens a message channel between two windows. Each message is sent both over a BroadcastChannel,
 * which works however the window was opened, and with `postMessage`, which works for pages without
 * an origin. The receiver drops the duplicate.
 * @param partner returns the other window, if one of the two opened the other
 */
export function openWindowChannel<Outgoing, Incoming>(
  pairId: string,
  partner: () => Window | null,
  onReceive: (message: Incoming) => void,
): WindowChannel<Outgoing> {
  const ownId = randomId();
  const lastSeqBySender = new Map<string, number>();
  let sentCount = 0;
  let isClosed = false;
  let caller: Window | null = null;
  const channel = tryOpenBroadcastChannel(`paxoscope.${pairId}`);

  function receive(data: unknown): void {
    if (!isPacket(data) || data.pair !== pairId || data.sender === ownId) return;
    if (data.nth <= (lastSeqBySender.get(data.sender) ?? 0)) return;
    lastSeqBySender.set(data.sender, data.nth);
    onReceive(data.word as Incoming);
  }

  function onMessage({ data, source, origin }: MessageEvent): void {
    // Pages without an origin all report "null".
    if (origin !== self.origin) return;
    if (isWindow(source) && isPartner(source)) caller = source;
    // A message sent while its page unloads has no source window.
    else if (source !== null || !isPacket(data) || !lastSeqBySender.has(data.sender)) return;
    receive(data);
  }

  /**
   * Whether a window is the other end of this channel. After a reload we have no reference to a
   * window that we opened, so it is recognized by its `opener`.
   */
  const isPartner = (other: Window) => other === partner() || other.opener === window;

  window.addEventListener('message', onMessage);
  channel?.addEventListener('message', ({ data }) => receive(data));
  return {
    send(message) {
      if (isClosed) return;
      const packet: ChannelPacket = {
        pair: pairId,
        sender: ownId,
        nth: ++sentCount,
        word: message,
      };
      channel?.postMessage(packet);
      const other = partner() ?? caller;
      // "null" is not a valid target origin.
      other?.postMessage(packet, self.origin === 'null' ? '*' : self.origin);
    },
    isPartnerOpen: () => (partner() ?? caller)?.closed === false,
    close() {
      isClosed = true;
      window.removeEventListener('message', onMessage);
      channel?.close();
    },
  };
}

function tryOpenBroadcastChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name);
  } catch {
    return null;
  }
}

const isWindow = (source: MessageEventSource | null): source is Window =>
  source !== null && 'opener' in source;

function isPacket(data: unknown): data is ChannelPacket {
  const { pair: pairId, sender, nth } = (data ?? {}) as Partial<ChannelPacket>;
  return typeof pairId === 'string' && typeof sender === 'string' && typeof nth === 'number';
}
