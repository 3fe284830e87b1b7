import { Menu } from 'radix-ui/internal';
import { useState } from 'react';
import type { Command } from '../../page/commands/command';
import {
  CommandMenuItems,
  ContextMenu,
  type ContextMenuProps,
} from '../../page/components/ContextMenu';
import { useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { formatAddress } from '../../sim/address';
import { type ClusterMenuTarget, getClusterMenu } from './clusterMenu';

type ClusterMenuItemsProps = Omit<ContextMenuProps, 'title'> & {
  readonly target: ClusterMenuTarget;
};

/** The context menu of a server, message or link. */
export function ClusterMenuItems({ target, ...menu }: ClusterMenuItemsProps) {
  const snapshot = useSession((state) => state.snapshot);
  const text = usePhraseFormatter();
  const { title, actions, links } = getClusterMenu(target, snapshot);
  return (
    <ContextMenu {...menu} title={text(title)}>
      <CommandMenuItems actions={actions} target={null} />
      {target.kind === 'server' && links.length > 0 && (
        <LinksSubmenu name={`Links of ${formatAddress(target.server)}`} links={links} />
      )}
    </ContextMenu>
  );
}

function LinksSubmenu({ name, links }: { name: string; links: readonly Command<null>[] }) {
  const [open, setOpen] = useState(false);
  return (
    <Menu.Sub open={open} onOpenChange={setOpen}>
      <Menu.SubTrigger className="menu-item">
        <span>{name}</span>
        <span aria-hidden>▸</span>
      </Menu.SubTrigger>
      <Menu.Portal>
        <Menu.SubContent className="menu" collisionPadding={8}>
          <CommandMenuItems actions={links} target={null} />
        </Menu.SubContent>
      </Menu.Portal>
    </Menu.Sub>
  );
}
