import { range } from 'd3-array';
import { Check, Settings2 } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { ReactElement } from 'react';
import type { RequestOptions } from '#engine/session/state/requestOptions';
import { formatAddress } from '#simulator/address';
import { Menu, MenuHeading, MenuItem } from '../../design-system/Menu';
import { useSession, useSessionPart } from '../../hooks/useSession';
import { useProtocolTraits } from '../../hooks/useVocabulary';
import { useRequestOptions } from './useRequestOptions';

/** Where requests go, whether they play by themselves, and sending many at once. */
export function RequestOptionsMenu(): ReactElement {
  const [options, onChange] = useRequestOptions();
  const openForm = useSessionPart('openForm');
  const serverCount = useSession(({ snapshot }) => snapshot.world.nodes.length);
  const { hasLeader } = useProtocolTraits();
  const hasOneClient = useSession(({ snapshot }) => snapshot.world.clerks.length === 1);
  const servers = range(1, serverCount + 1);
  // With a leader, a client sends to all its servers at once, so none is first.
  const targets = [
    { first: null, only: false },
    ...(hasLeader
      ? []
      : servers.slice(hasOneClient ? 1 : 0).map((first) => ({ first, only: false }))),
    ...servers.map((first) => ({ first, only: true })),
  ];
  return (
    <Menu
      trigger={
        <button
          type="button"
          className="button button-link"
          aria-label="Request options"
          title="Request options"
        >
          <Settings2 size={16} aria-hidden="true" />
        </button>
      }
    >
      <MenuItem label="Send many requests…" onSelect={() => openForm({ kind: 'workload' })} />
      <MenuItem
        label="Play after sending"
        checked={options.autoplay}
        onSelect={() => onChange({ ...options, autoplay: !options.autoplay })}
      />
      <MenuHeading>Send each request to</MenuHeading>
      <DropdownMenu.RadioGroup
        aria-label="Send each request to"
        value={describeTarget(options, hasLeader, hasOneClient)}
      >
        {targets.map((target) => {
          const label = describeTarget(target, hasLeader, hasOneClient);
          return (
            <DropdownMenu.RadioItem
              key={label}
              className="menu-item"
              value={label}
              onSelect={() => onChange({ ...options, ...target })}
            >
              <span>{label}</span>
              <DropdownMenu.ItemIndicator>
                <Check size={16} aria-hidden="true" />
              </DropdownMenu.ItemIndicator>
            </DropdownMenu.RadioItem>
          );
        })}
      </DropdownMenu.RadioGroup>
    </Menu>
  );
}

export function describeTarget(
  { first, only }: Omit<RequestOptions, 'autoplay'>,
  hasLeader: boolean,
  hasOneClient = true,
): string {
  const server = formatAddress(first ?? 1);
  if (only) return `${server} only`;
  if (hasLeader) return 'All servers';
  if (first === null && !hasOneClient) return 'S1 first for C1, S2 for C2, and so on';
  return `${server}, or the next if it does not answer`;
}
