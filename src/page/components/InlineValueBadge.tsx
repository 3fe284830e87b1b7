import type { ValueBadge } from '../../narration/facts/valueBadges';
import { ValueChip } from '../../ui/ValueChip';

export function StyledValueBadge({ face }: { readonly face: ValueBadge }) {
  return <ValueChip {...face} />;
}
