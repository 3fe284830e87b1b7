import { memo } from 'react';
import type { LineSegment, PatternPreview } from '#coursework/lab-checker/lines/previewPatterns';

const MAX_SEGMENT_LENGTH = 400;

const clip = (text: string) =>
  text.length > MAX_SEGMENT_LENGTH ? `${text.slice(0, MAX_SEGMENT_LENGTH)}…` : text;

interface Props {
  readonly lines: readonly string[];
  readonly preview: PatternPreview | null;
}

/**
 * Previews the first lines of a log, and highlights the text that the patterns' named groups
 * capture.
 */
export const PatternMatches = memo(function PatternMatches({ lines, preview }: Props) {
  const invalidLines = new Set(preview?.invalid.map(({ line }) => line));
  const rows = preview?.lines ?? lines.map((text): LineSegment[] => [{ text, group: null }]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <section className="pattern-preview mono" aria-label="First lines" translate="no" tabIndex={0}>
      <ol>
        {rows.map((segments, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a line is identified by its index
          <li key={i} data-read={(segments.length > 1 && !invalidLines.has(i + 1)) || undefined}>
            {segments.map(({ text, group }, at) =>
              group === null ? (
                clip(text)
              ) : (
                // biome-ignore lint/suspicious/noArrayIndexKey: a segment is identified by its index
                <mark key={at} data-group={group} title={group}>
                  {clip(text)}
                </mark>
              ),
            )}
            {invalidLines.has(i + 1) && <strong> not understood</strong>}
          </li>
        ))}
      </ol>
    </section>
  );
});
