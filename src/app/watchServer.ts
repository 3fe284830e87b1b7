import type { WatchedFileSource } from '../features/trace-viewer/followFiles';
import { yieldToBrowser } from '../page/browser';

const RECONNECT_MS = 1_000;

/** Reads the files of `paxoscope watch` from the server of this page. */
export const watchServerFileSource: WatchedFileSource = {
  follow(onChange) {
    let source: EventSource;
    let reconnectTimer = 0;
    function open() {
      source = new EventSource('watch');
      source.onmessage = ({ data }) => onChange(JSON.parse(data));
      // Reconnect manually, because some browsers give up once the server is gone.
      source.onerror = () => {
        source.close();
        onChange(null);
        reconnectTimer = window.setTimeout(open, RECONNECT_MS);
      };
    }
    open();
    return () => {
      clearTimeout(reconnectTimer);
      source.close();
    };
  },
  async read(index) {
    const response = await fetch(`watch/${index}`);
    if (!response.ok) throw new Error(`the server said ${response.status}`);
    return new Uint8Array(await response.arrayBuffer());
  },
  now: () => performance.now(),
  sleep: yieldToBrowser,
};
