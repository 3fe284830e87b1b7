import type { ReactNode } from 'react';
import { formatLineReference, type ImportedTrace } from '#coursework/lab-checker/trace';
import { TextWithManualLink } from '../../../components/ManualLink.tsx';
import { findCitations } from '../model/citations.ts';

export interface LineLinks {
  readonly trace: ImportedTrace;
  onGoToLine(line: number): void;
}

interface Props {
  readonly text: string;
  readonly links: LineLinks;
}

/** Renders a text in which each reference to a log line is a link to that line. */
export function CitingText({ text, links: { trace, onGoToLine } }: Props): ReactNode {
  const parts: ReactNode[] = [];
  let done = 0;
  for (const { start, end, line } of findCitations(trace, text)) {
    // A line may break on either side of a button, which would strand its punctuation.
    const opening = text[start - 1] === '(' ? '(' : '';
    const closing = /^[),.]*/.exec(text.slice(end))?.[0] ?? '';
    const label = text.slice(start, end);
    parts.push(
      <span key={`before ${start}`}>
        <TextWithManualLink text={text.slice(done, start - opening.length)} />
      </span>,
      <span key={start} className="trace-citation">
        {opening}
        <button
          type="button"
          className="trace-link"
          aria-label={formatLineReference(trace, line)}
          onClick={() => onGoToLine(line)}
        >
          {label}
        </button>
        {closing}
      </span>,
    );
    done = end + closing.length;
  }
  return (
    <span>
      {parts}
      <TextWithManualLink text={text.slice(done)} />
    </span>
  );
}
