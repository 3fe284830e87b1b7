import { Pause, Play } from 'lucide-react';
import { type ReactElement, useEffect, useState } from 'react';
import type { Frame } from '#coursework/practice/machines';
import { type Chapter, narrate } from '#coursework/practice/narration';
import type { BallotFormat } from '#coursework/practice/table';
import { TextWithValues } from '../../design-system/TextWithValues.tsx';
import { usePhraseFormatter } from '../../hooks/useVocabulary.ts';

const CHAPTER_MS = 2000;

export interface Playback {
  readonly chapters: readonly Chapter[];
  /**
   * The selected step of the history, usually one ballot. If it is null, the whole history is
   * shown.
   */
  readonly current: Chapter | null;
  readonly shown: readonly Frame[];
  readonly isPlaying: boolean;
  seek(index: number, isPlaying: boolean): void;
}

export function usePlayback(frames: readonly Frame[], formatBallot?: BallotFormat): Playback {
  const chapters = narrate(frames, formatBallot);
  const [{ index, isPlaying }, setPosition] = useState({ index: -1, isPlaying: false });
  useEffect(() => {
    if (!isPlaying) return;
    const next = { index: index + 1, isPlaying: index + 2 < chapters.length };
    const timer = setTimeout(() => setPosition(next), CHAPTER_MS);
    return () => clearTimeout(timer);
  }, [index, isPlaying, chapters.length]);
  const current = chapters[index] ?? null;
  return {
    chapters,
    current,
    shown: frames.slice(0, current?.end),
    isPlaying,
    seek: (to, plays) => setPosition({ index: to, isPlaying: plays }),
  };
}

interface HistoryPlayerProps {
  readonly title: string;
  readonly playback: Playback;
}

/**
 * Lists the ballots of a Paxos history. Selecting a ballot shows the table of votes as it was at
 * the end of that ballot.
 */
export function HistoryPlayer({ title, playback }: HistoryPlayerProps): ReactElement | null {
  const { chapters, current, isPlaying, seek } = playback;
  const format = usePhraseFormatter();
  if (chapters.length === 0) return null;
  const Icon = isPlaying ? Pause : Play;
  const resumeAt = !current || current === chapters.at(-1) ? 0 : chapters.indexOf(current);
  return (
    <div>
      <div className="practice-subhead">
        <h3>{title}</h3>
        {chapters.length > 1 && (
          <button
            type="button"
            className="button button-small"
            onClick={() => seek(resumeAt, !isPlaying)}
          >
            <Icon size={13} aria-hidden="true" /> {isPlaying ? 'Pause' : 'Play'}
          </button>
        )}
      </div>
      <ol className="practice-rows">
        {chapters.map((chapter, index) => (
          <li key={chapter.end}>
            <button
              type="button"
              aria-current={chapter === current ? 'step' : undefined}
              onClick={() => seek(index, false)}
            >
              <b>{chapter.title}</b>
              <TextWithValues text={format(chapter.text)} />
            </button>
          </li>
        ))}
      </ol>
    </div>
  );
}
