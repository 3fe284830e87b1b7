import type { Value } from '../../paxos/value';
import { getValueBadge, type ValueBadge } from '../../session/selectors/valueBadges';
import { getBadgeCorners } from '../../ui/badgeCorners';
import { useSession } from '../hooks/useSession';
import '../../ui/badges.css';

/** Shows a value with its own colour and shape, which are the same in every view. */
export function InlineValueBadge({ value }: { readonly value: Value }) {
  const scenario = useSession((state) => state.scenario);
  return <StyledValueBadge face={getValueBadge(scenario, value)} />;
}

export function StyledValueBadge({ face }: { readonly face: ValueBadge }) {
  const borderRadius = getBadgeCorners(face)
    .map((radius) => `${radius}em`)
    .join(' ');
  return (
    <span className="face" data-look={face.styleIndex ?? 'none'} style={{ borderRadius }}>
      {face.text}
    </span>
  );
}
