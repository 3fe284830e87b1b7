import type { ReactNode } from 'react';
import {
  findValueMentions,
  type ValueMention as Mention,
} from '#engine/session/views/valueMentions';
import { Prose } from '../design-system/Prose.tsx';
import { ValueMention } from '../design-system/ValueChip.tsx';
import { useSession } from '../hooks/useSession.ts';

/**
 * Renders a span of plain text between two value chips, and returns parts for the `Prose`
 * component. `offset` is the index at which the span starts in the whole text.
 */
export type RenderSpan = (span: string, offset: number) => readonly ReactNode[];

interface ValueTextProps {
  readonly text: string;
  /** Further values to show as chips, in addition to those that the scenario defines. */
  readonly values?: readonly string[];
}

/**
 * Returns the punctuation (or ’s) at the start of a text. It is kept together with the value chip
 * or button before it, so that a line cannot break between the two.
 */
export const getLeadingPunctuation = (rest: string): string =>
  /^(?:’s\b|[.,;:?!)])*/.exec(rest)?.[0] ?? '';

/**
 * Splits a text into parts for the `Prose` component, and replaces each mention of a value with
 * that value's coloured chip.
 */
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

/** Renders plain text, and shows the current run's values in it as coloured chips. */
export function ValueText({ text, values }: ValueTextProps): ReactNode {
  const scenario = useSession((state) => state.scenario);
  return <Prose parts={renderWithChips(text, findValueMentions(scenario, text, values))} />;
}
