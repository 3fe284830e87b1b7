import type { ValueBadge } from '#engine/narration/facts/valueBadges';
import { ValueChip } from '../../design-system/ValueChip';

export function StyledValueBadge({ face }: { readonly face: ValueBadge }) {
  return <ValueChip {...face} />;
}
