import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { Menu, MenuItem } from '../../design-system/Menu.tsx';
import { useEmbeddedIn } from '../../hooks/useEmbeddedIn.ts';
import { usePuzzleList } from '../../hooks/usePuzzleList.ts';
import { usePageSession } from '../../hooks/useSession.ts';

/** A menu that lists the puzzles, for layouts that have no sidebar to list them in. */
export function PuzzleMenu({ openId }: { readonly openId: string | null }): ReactNode {
  const { scenarios, screens, layout } = usePageSession();
  const puzzles = usePuzzleList();
  // An embedded app may not replace its run, so it cannot open another puzzle.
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
