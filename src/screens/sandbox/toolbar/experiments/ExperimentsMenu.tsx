import { ChevronDown } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { ReactElement } from 'react';
import { usePageSession } from '../../../../page/hooks/useSession';
import { openNewRun } from '../../../../session/sandbox/newRun';
import { Menu, MenuHeading, MenuItem } from '../../../../ui/Menu';
import { BugMenuItems } from './BugMenuItems';
import { useExperiments } from './useExperiments';

/** Everything that replaces the run: an empty one, an experiment or a bug. Undo brings the run back. */
export function ExperimentsMenu(): ReactElement {
  const session = usePageSession();
  const experiments = useExperiments();
  return (
    <Menu
      trigger={
        <button type="button" className="button experiments-menu">
          Experiments <ChevronDown size={14} aria-hidden="true" />
        </button>
      }
    >
      <MenuItem label="Start over" onSelect={() => openNewRun(session, {})} />
      <MenuHeading>Try an experiment</MenuHeading>
      {experiments.map(({ title, play }) => (
        <MenuItem key={title} label={title} onSelect={play} />
      ))}
      <DropdownMenu.Group aria-label="See a bug">
        <MenuHeading>See a bug</MenuHeading>
        <BugMenuItems />
      </DropdownMenu.Group>
    </Menu>
  );
}
