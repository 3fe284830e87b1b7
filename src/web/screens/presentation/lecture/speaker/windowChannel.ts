import { randomId } from '../../../../services/browser.ts';

/** A message channel between two windows of one browser. */
export interface WindowChannel<Message> {
  /** Does nothing once the line is closed: a message may still be in preparation at that point. */
  send(message: Message): void;
  /** False also if the other window can be reached only by broadcast. */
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
 * Sends each message over both a BroadcastChannel, which reaches a window whoever opened it, and
 * `postMessage`, which works for pages without an origin. Duplicates are delivered once.
 * @param partner the other window, if this one opened it or was opened by it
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

  /** After a reload, a window opened from here is recognized by its `opener`. */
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
