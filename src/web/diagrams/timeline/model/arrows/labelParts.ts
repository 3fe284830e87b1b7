import { getValueBadge, type ValueBadge } from '#engine/narration/facts/valueBadges';
import type { Scenario } from '#engine/scenario/format/index';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import type { Value } from '#protocols/shared/value';
import { shortenEntryLabel } from '#protocols/shared/valueLabels';
import type { Label, LabelPart, Moment } from '../../types/marks.ts';
import { DEFAULT_STYLE, type TimelineStyle } from './timelineStyle.ts';

export interface LabelContext {
  readonly scenario: Scenario;
  readonly terms: ProtocolLabels;
  /** Whether labels mention slot numbers. It is false if the run has only one slot. */
  readonly namesSlots: boolean;
  readonly style: TimelineStyle;
  getMoment(step: number): Moment;
}

type SlotContext = Pick<LabelContext, 'terms' | 'namesSlots'> & { readonly style?: TimelineStyle };

const MAX_VALUE_LENGTH = 14;

export function getValuePart(
  value: Value,
  { scenario }: Pick<LabelContext, 'scenario'>,
): LabelPart & ValueBadge {
  const { styleIndex } = getValueBadge(scenario, value);
  return { text: shortenEntryLabel(value, MAX_VALUE_LENGTH), kind: 'value', styleIndex };
}

/**
 * Formats a range of slots as "slot 2" or "slots 2–4". Returns null if labels do not mention slots.
 */
export function formatSlots(first: number, last: number, context: SlotContext): string | null {
  if (!context.namesSlots) return null;
  return first === last
    ? `${getSlotWord(context)} ${first}`
    : `${context.terms.position}s ${first}–${last}`;
}

export function getSlotPart(
  first: number,
  last: number,
  context: SlotContext,
  preposition = '',
): LabelPart | '' {
  const text = formatSlots(first, last, context);
  return text === null ? '' : { text: preposition + text, kind: 'slot', slots: text };
}

export const getSlotWord = ({ terms, style }: SlotContext): string =>
  (style ?? DEFAULT_STYLE).abbreviatesSlots ? terms.shortPosition : terms.position;

/**
 * Builds a label from strings and label parts. Adjacent strings are joined into one part, and empty
 * strings are dropped.
 */
export function createLabel(
  items: readonly (string | LabelPart)[],
  tone?: LabelPart['tone'],
): Label {
  const parts: LabelPart[] = [];
  for (const item of items) {
    const last = parts.at(-1);
    if (typeof item !== 'string') parts.push({ ...item, ...(tone && { tone }) });
    else if (item === '') continue;
    else if (last && last.kind === undefined)
      parts[parts.length - 1] = { ...last, text: `${last.text} ${item}` };
    else parts.push({ text: item, ...(tone && { tone }) });
  }
  return parts;
}
