import { useElementSize } from '../../../design-system/useElementSize';
import { useSession } from '../../../hooks/useSession';
import { layoutBranchTree } from './branchTreeLayout';

const HEIGHT = 24;
const PADDING = 5;

/**
 * Draws the branch tree on the position slider's scale, with the cursor on the current branch.
 * Decorative: the branch list gives the same information as text.
 */
export function BranchTree() {
  const branches = useSession((state) => state.branches);
  const eventIndex = useSession((state) => state.eventIndex);
  const [containerRef, { width }] = useElementSize<HTMLDivElement>();
  const longest = Math.max(1, ...branches.map(({ length }) => length));
  const rowGap = (HEIGHT - 2 * PADDING) / Math.max(1, branches.length - 1);
  const x = (fraction: number) => PADDING + fraction * Math.max(0, width - 2 * PADDING);
  const y = (row: number) => PADDING + row * rowGap;
  const lines = layoutBranchTree(branches);
  const shown = lines.find((line) => line.isCurrent);
  return (
    <div ref={containerRef} className="branches-sketch" aria-hidden="true">
      <svg width={width} height={HEIGHT} aria-hidden="true">
        {[...lines]
          .sort((a, b) => Number(a.isCurrent) - Number(b.isCurrent))
          .map(({ id, from, to, row, parentRow, isCurrent }) => (
            <path
              key={id}
              data-shown={isCurrent || undefined}
              d={`M${x(from)} ${y(parentRow)}V${y(row)}H${x(to)}`}
            />
          ))}
        {shown && <circle cx={x(eventIndex / longest)} cy={y(shown.row)} r={4} />}
      </svg>
    </div>
  );
}
