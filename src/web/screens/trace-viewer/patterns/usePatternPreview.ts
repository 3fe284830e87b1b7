import { useEffect, useState } from 'react';
import type { PatternPreview } from '#coursework/lab-checker/lines/previewPatterns';
import { useSessionPart } from '../../../hooks/useSession.ts';

const TYPING_PAUSE_MS = 150;

interface PreviewState {
  /**
   * What the patterns matched in the latest preview. It is null before the first preview and after
   * an error.
   */
  readonly preview: PatternPreview | null;
  readonly error: string | null;
}

/**
 * Returns a preview of what the patterns match in the given log lines. The patterns run in a
 * worker, which is stopped if one of them is too slow.
 */
export function usePatternPreview(lines: readonly string[], patterns: string): PreviewState {
  const checker = useSessionPart('checker');
  const [state, setState] = useState<PreviewState>({ preview: null, error: null });
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const timer = setTimeout(() => {
      checker.run('preview', { lines, patterns }, { signal }).then(
        (preview) => setState({ preview, error: null }),
        ({ message }: Error) => signal.aborted || setState({ preview: null, error: message }),
      );
    }, TYPING_PAUSE_MS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [checker, lines, patterns]);
  return state;
}
