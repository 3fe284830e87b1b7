import { Minus, Plus } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Panel, PanelTabsContext } from '../../../components/Panel.tsx';
import { getTabPanelProps, TabBar } from '../../../design-system/TabBar.tsx';
import type { DiagramName } from '../model/openingDiagram.ts';

const ZOOM_LEVELS = [0.2, 0.5, 1, 1.6];
const DEFAULT_ZOOM_LEVEL = 2;
const TAB_PREFIX = 'trace-diagram';

interface Props {
  readonly names: readonly DiagramName[];
  readonly open: DiagramName;
  /** What the open diagram shows, such as "instance 2". */
  readonly subject: string;
  onOpen(name: DiagramName): void;
  /** Renders the open diagram. Only the timeline uses `zoom`. */
  children(zoom: number): ReactNode;
}

/** One panel with a tab for each diagram of a run. */
export function TraceDiagrams({ names, open, subject, onOpen, children }: Props): ReactNode {
  const [level, setLevel] = useState(DEFAULT_ZOOM_LEVEL);
  const zoomButtons = [
    ['Zoom out', Minus, level - 1],
    ['Zoom in', Plus, level + 1],
  ] as const;
  const tabs = (
    <TabBar
      name="Diagram"
      prefix={TAB_PREFIX}
      tabs={names.map((id) => ({ id: id.replace(' ', '-'), label: id }))}
      open={open.replace(' ', '-')}
      onOpen={(id) => onOpen(id.replace('-', ' ') as DiagramName)}
    />
  );
  const tools = (
    <div className="trace-tools">
      {subject}
      {open === 'Timeline' &&
        zoomButtons.map(([name, Icon, next]) => (
          <button
            key={name}
            type="button"
            className="button button-plain"
            aria-label={name}
            disabled={ZOOM_LEVELS[next] === undefined}
            onClick={() => setLevel(next)}
          >
            <Icon size={14} aria-hidden="true" />
          </button>
        ))}
    </div>
  );
  return (
    <PanelTabsContext value={tabs}>
      <Panel name={open} fixed tools={tools}>
        <div className="trace-diagram" {...getTabPanelProps(TAB_PREFIX, open.replace(' ', '-'))}>
          {children(ZOOM_LEVELS[level] ?? 1)}
        </div>
      </Panel>
    </PanelTabsContext>
  );
}
