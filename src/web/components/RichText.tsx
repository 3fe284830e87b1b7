import type { ReactNode } from 'react';
import { findBadgeForWord, type ValueBadge } from '#engine/narration/facts/valueBadges';
import { isolateNames, isRightToLeft } from '#lib/textDirection';
import { ValueChip } from '../design-system/ValueChip';
import { useSession } from '../hooks/useSession';
import { getLeadingPunctuation, ValueText } from './ValueText';

interface RichTextProps {
  readonly text: string;
  /** False for text that is not about the current run, whose unmarked words stay words. */
  readonly isAboutRun?: boolean;
  /** The values that marked words can name, in the order of their colours; by default the run's. */
  readonly values?: readonly string[] | undefined;
  /** Renders a span of prose that starts at `offset` in the text. Not used for right-to-left text. */
  renderSpan?(span: string, offset: number): ReactNode;
}

/**
 * Renders **bold**, *emphasis* and `code`. A word that names a value becomes that value's chip;
 * one that could mean something else has to be marked. Everything else stays plain text. Right-to-left text becomes a block of its own.
 */
export function RichText({ text, isAboutRun = true, values, renderSpan }: RichTextProps) {
  const scenario = useSession((state) => state.scenario);
  const isRtl = isRightToLeft(text);
  const parsed = parseRichText(text);
  const badges = parsed.map(({ mark, content: word }): ValueBadge | null => {
    if (mark === '') return null;
    if (!values) return findBadgeForWord(scenario, word);
    return values.includes(word) ? { text: word, styleIndex: values.indexOf(word) } : null;
  });
  const getPunctuationAfter = (i: number): string => {
    const next = parsed[i + 1];
    return badges[i] && next?.mark === '' ? getLeadingPunctuation(next.content) : '';
  };
  const spans = parsed.map(({ mark, content: whole, offset }, i) => {
    const badge = badges[i];
    if (badge)
      return (
        <span key={offset} style={{ whiteSpace: 'nowrap' }}>
          <ValueChip {...badge} />
          {getPunctuationAfter(i)}
        </span>
      );
    const takenByChip = getPunctuationAfter(i - 1).length;
    const word = whole.slice(takenByChip);
    const start = offset + mark.length + takenByChip;
    const renderProse = (span: string, at: number): ReactNode =>
      isRtl ? isolateNames(span) : (renderSpan?.(span, start + at) ?? span);
    const content = isAboutRun ? (
      <ValueText text={word} renderSpan={renderProse} />
    ) : (
      renderProse(word, 0)
    );
    if (mark === '**') return <strong key={offset}>{content}</strong>;
    if (mark === '*') return <em key={offset}>{content}</em>;
    if (mark === '`')
      return (
        <code key={offset} className="mono">
          {isRtl ? isolateNames(word) : word}
        </code>
      );
    return <span key={offset}>{content}</span>;
  });
  return isRtl ? (
    <span dir="rtl" style={{ display: 'block' }}>
      {spans}
    </span>
  ) : (
    spans
  );
}

type Mark = '' | '**' | '*' | '`';

interface TextSpan {
  readonly mark: Mark;
  readonly content: string;
  readonly offset: number;
}

/** Single stars with a space on their inner side are not markup, as in 2 * 3 * 4. */
const MARKUP_PATTERN = /\*\*([^*]+)\*\*|\*(?!\s)([^*]+)(?<!\s)\*|`([^`]+)`/g;

export function parseRichText(text: string): readonly TextSpan[] {
  const spans: TextSpan[] = [];
  let end = 0;
  const plain = (to: number) => {
    if (to > end) spans.push({ mark: '', content: text.slice(end, to), offset: end });
  };
  for (const match of text.matchAll(MARKUP_PATTERN)) {
    plain(match.index);
    const [whole, bold, stressed, code] = match;
    const mark: Mark = bold ? '**' : stressed ? '*' : '`';
    spans.push({ mark, content: bold ?? stressed ?? code ?? '', offset: match.index });
    end = match.index + whole.length;
  }
  plain(text.length);
  return spans;
}
