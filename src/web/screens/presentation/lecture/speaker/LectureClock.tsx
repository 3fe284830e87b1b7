import { useEffect, useState } from 'react';
import { tabStorage } from '../../../../services/storage.ts';

const START_TIME_KEY = 'speaker.began';

/** The time of day and the elapsed time. Clicking the elapsed time resets it. */
export function LectureClock() {
  const [now, setNow] = useState(Date.now);
  const [began, setBegan] = useState(loadStartTime);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 500);
    return () => clearInterval(timer);
  }, []);
  useEffect(() => void tabStorage.write(START_TIME_KEY, String(began)), [began]);
  return (
    <div className="speaker-clock">
      <button type="button" title="Begin anew" onClick={() => setBegan(Date.now())}>
        <span className="visually-hidden">Elapsed </span>
        {formatElapsed(Math.max(0, now - began))}
      </button>
      <time>{new Date(now).toLocaleTimeString([], { hour: '2-digit', minute: '2-digit' })}</time>
    </div>
  );
}

const loadStartTime = (): number => Number(tabStorage.read(START_TIME_KEY)) || Date.now();

/** Formats a duration as "12:05" or "1:02:05". */
function formatElapsed(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  const shown = parts[0] === 0 ? parts.slice(1) : parts;
  return shown.map((part, i) => (i === 0 ? String(part) : String(part).padStart(2, '0'))).join(':');
}
