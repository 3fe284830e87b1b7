import type { ReactNode } from 'react';
import {
  findValueMentions,
  type ValueMention as Mention,
} from '#engine/session/views/valueMentions';
import { Prose } from '../design-system/Prose.tsx';
import { ValueMention } from '../design-system/ValueChip.tsx';
import { useSession } from '../hooks/useSession.ts';

/** Renders the words between values, which start at `offset` in the text, as parts of `Prose`. */
export type RenderSpan = (span: string, offset: number) => readonly ReactNode[];

interface ValueTextProps {
  readonly text: string;
  /** Values besides the scenario's own. */
  readonly values?: readonly string[];
}

/** A line must not break between a chip or a button and the punctuation that follows it. */
export const getLeadingPunctuation = (rest: string): string =>
  /^(?:’s\b|[.,;:?!)])*/.exec(rest)?.[0] ?? '';

/** Splits a text into parts of `Prose`, with a chip for each mention. */
export function renderWithChips(
  text: string,
  mentions: readonly Mention[],
  renderSpan: RenderSpan = (span) => [span],
): readonly ReactNode[] {
  const parts: ReactNode[] = [];
  let done = 0;
  for (const { badge, start, end } of mentions) {
    const punctuation = getLeadingPunctuation(text.slice(end));
    parts.push(...renderSpan(text.slice(done, start), done));
    parts.push(<ValueMention {...badge} punctuation={punctuation} />);
    done = end + punctuation.length;
  }
  return [...parts, ...renderSpan(text.slice(done), done)];
}

/** Plain text in which the run's values are chips. */
export function ValueText({ text, values }: ValueTextProps): ReactNode {
  const scenario = useSession((state) => state.scenario);
  return <Prose parts={renderWithChips(text, findValueMentions(scenario, text, values))} />;
}
