/** A line between two windows of one browser. */
export interface Line<Word> {
  /** Does nothing once the line is closed: a message may still be in preparation at that point. */
  say(word: Word): void;
  close(): void;
}

interface Letter {
  /** Which two windows belong together: several lectures may be told in one browser. */
  readonly pair: string;
  readonly sender: string;
  readonly nth: number;
  readonly word: unknown;
}

/** No secret: it only keeps apart what is open in one browser. */
export const newName = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('');

/**
 * Words go both ways there are: by a channel, which finds a window again whoever opened it, and from window to window, which
 * works where a page has no origin to share. What comes twice is heard once.
 * @param partner the other window, if this one opened it or was opened by it
 */
export function openLine<Said, Heard>(
  pair: string,
  partner: () => Window | null,
  hear: (word: Heard) => void,
): Line<Said> {
  const me = newName();
  const heard = new Map<string, number>();
  let said = 0;
  let isClosed = false;
  let caller: Window | null = null;
  const channel = openChannel(`paxoscope.${pair}`);

  function receive(data: unknown): void {
    if (!isLetter(data) || data.pair !== pair || data.sender === me) return;
    if (data.nth <= (heard.get(data.sender) ?? 0)) return;
    heard.set(data.sender, data.nth);
    hear(data.word as Heard);
  }

  function onMessage({ data, source, origin }: MessageEvent): void {
    // Where pages have no origin, all have the same: "null".
    if (origin !== self.origin) return;
    if (isWindow(source) && isPartner(source)) caller = source;
    // What a page says while it is left comes from no window any more.
    else if (source !== null || !isLetter(data) || !heard.has(data.sender)) return;
    receive(data);
  }

  /** After a reload, whoever was opened from here is known by that. */
  const isPartner = (other: Window) => other === partner() || other.opener === window;

  window.addEventListener('message', onMessage);
  channel?.addEventListener('message', ({ data }) => receive(data));
  return {
    say(word) {
      if (isClosed) return;
      const letter: Letter = { pair, sender: me, nth: ++said, word };
      channel?.postMessage(letter);
      const other = partner() ?? caller;
      // A page without an origin cannot be named as one.
      other?.postMessage(letter, self.origin === 'null' ? '*' : self.origin);
    },
    close() {
      isClosed = true;
      window.removeEventListener('message', onMessage);
      channel?.close();
    },
  };
}

function openChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name);
  } catch {
    return null;
  }
}

const isWindow = (source: MessageEventSource | null): source is Window =>
  source !== null && 'opener' in source;

function isLetter(data: unknown): data is Letter {
  const { pair, sender, nth } = (data ?? {}) as Partial<Letter>;
  return typeof pair === 'string' && typeof sender === 'string' && typeof nth === 'number';
}
