import type { ReactNode } from 'react';
import { findBadgeForWord, type ValueBadge } from '#engine/narration/facts/valueBadges';
import { findValueMentions } from '#engine/session/views/valueMentions';
import { isolateNames, isRightToLeft } from '#lib/textDirection';
import { emphasize, Prose } from '../design-system/Prose.tsx';
import { ValueMention } from '../design-system/ValueChip.tsx';
import { useSession } from '../hooks/useSession.ts';
import { getLeadingPunctuation, type RenderSpan, renderWithChips } from './ValueText.tsx';

interface RichTextProps {
  readonly text: string;
  /**
   * Whether plain words that match one of the current run's values are shown as coloured value
   * chips. Pass false for text that is not about the run, so that only words with markup can become
   * chips.
   */
  readonly isAboutRun?: boolean;
  /**
   * The values to show as coloured chips when the text has them in bold, emphasis or code markup. A
   * value's index selects its colour. By default, these are the current run's values.
   */
  readonly values?: readonly string[] | undefined;
  /**
   * Custom rendering for the plain text between value chips. It is not used for right-to-left text.
   */
  readonly renderSpan?: RenderSpan;
}

/**
 * Renders text with **bold**, *emphasis* and `code` markup. A word that names one of the run's
 * values becomes that value's coloured chip. If the word could also mean something else, it becomes
 * a chip only when it has markup. Right-to-left text is rendered as a separate block.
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
  const parts = parsed.flatMap(({ mark, content: whole, offset }, i): ReactNode => {
    const badge = badges[i];
    if (badge) return <ValueMention {...badge} punctuation={getPunctuationAfter(i)} />;
    const takenByChip = getPunctuationAfter(i - 1).length;
    const words = whole.slice(takenByChip);
    if (mark === '`') return <code className="mono">{isRtl ? isolateNames(words) : words}</code>;
    const start = offset + mark.length + takenByChip;
    const mentions = isAboutRun ? findValueMentions(scenario, words) : [];
    const content = renderWithChips(words, mentions, (span, at) =>
      isRtl ? [isolateNames(span)] : (renderSpan?.(span, start + at) ?? [span]),
    );
    return mark === '' ? content : emphasize(mark === '**' ? 'strong' : 'em', content);
  });
  const prose = <Prose parts={parts} />;
  return isRtl ? (
    <span dir="rtl" style={{ display: 'block' }}>
      {prose}
    </span>
  ) : (
    prose
  );
}

type Mark = '' | '**' | '*' | '`';

interface TextSpan {
  readonly mark: Mark;
  readonly content: string;
  readonly offset: number;
}

/**
 * Matches bold, emphasis and code spans. Single asterisks with a space on their inner side are not
 * markup, as in 2 * 3 * 4.
 */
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
