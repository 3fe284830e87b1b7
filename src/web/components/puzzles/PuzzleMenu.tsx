import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { Menu, MenuItem } from '../../design-system/Menu.tsx';
import { useEmbeddedIn } from '../../hooks/useEmbeddedIn.ts';
import { usePuzzleList } from '../../hooks/usePuzzleList.ts';
import { usePageSession } from '../../hooks/useSession.ts';

/** The list of puzzles, where there is no sidebar for it. */
export function PuzzleMenu({ openId }: { readonly openId: string | null }): ReactNode {
  const { scenarios, screens, layout } = usePageSession();
  const puzzles = usePuzzleList();
  // An embed may not replace its run.
  if (useEmbeddedIn() !== null) return null;
  const open = puzzles.find(({ id }) => id === openId);
  return (
    <Menu
      trigger={
        <button type="button" className="button button-plain">
          {open ? `Puzzle ${open.number}` : 'Puzzles'} <ChevronDown size={14} aria-hidden="true" />
        </button>
      }
    >
      {puzzles.map(({ id, number, title, isSolved }) => (
        <MenuItem
          key={id}
          label={`${number}. ${title}${isSolved ? ' ✓' : ''}`}
          onSelect={() => void scenarios.openInView(id, layout.getState().view)}
        />
      ))}
      <MenuItem label="Back to the sandbox" onSelect={() => void screens.showSandbox()} />
    </Menu>
  );
}
