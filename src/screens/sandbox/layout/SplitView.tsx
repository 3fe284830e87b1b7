import { Fragment, type ReactElement, useLayoutEffect, useRef } from 'react';
import { Group, Panel, Separator, useDefaultLayout, useGroupRef } from 'react-resizable-panels';
import { panelSizeStorage } from '../../../page/browser';
import { TimelineAndLogPanel } from '../../../panels/timeline/TimelineAndLogPanel';
import type { SplitPane } from './arrangePanels';
import { TabbedPanels } from './TabbedPanels';

/** Panes in a row or column, with draggable dividers. Sizes are saved. */
export function SplitView({ split }: { readonly split: SplitPane }): ReactElement {
  const { storageKey, orientation, panes } = split;
  const saved = useDefaultLayout({
    id: storageKey,
    storage: panelSizeStorage,
    onlySaveAfterUserInteractions: true,
  });
  const total = panes.reduce((sum, { size }) => sum + size, 0);
  const savedIds = Object.keys(saved.defaultLayout ?? {});
  const fitsSaved =
    savedIds.length === panes.length && panes.every(({ id }) => savedIds.includes(id));
  const defaults = Object.fromEntries(panes.map(({ id, size }) => [id, (100 * size) / total]));
  const group = useDefaultSizes(defaults, !fitsSaved);
  return (
    <Group
      groupRef={group}
      orientation={orientation}
      defaultLayout={fitsSaved ? saved.defaultLayout : undefined}
      onLayoutChanged={saved.onLayoutChanged}
    >
      {panes.map((pane, i) => (
        <Fragment key={pane.id}>
          {i > 0 && (
            <Separator
              className="separator"
              aria-label={`Resize ${panes[i - 1]?.id} and ${pane.id}`}
            />
          )}
          <Panel
            id={pane.id}
            defaultSize={`${defaults[pane.id]}%`}
            minSize={pane.minSize ?? getMinSize(orientation)}
          >
            {'panes' in pane ? (
              <SplitView key={pane.storageKey} split={pane} />
            ) : pane.isJoined ? (
              <TimelineAndLogPanel />
            ) : (
              <TabbedPanels panels={pane.panels} />
            )}
          </Panel>
        </Fragment>
      ))}
    </Group>
  );
}

/** Applies the default sizes when they change. A pane that Details has squeezed would stay narrow. */
function useDefaultSizes(sizes: Record<string, number>, isEnabled: boolean) {
  const group = useGroupRef();
  const wanted = JSON.stringify(sizes);
  const applied = useRef(wanted);
  useLayoutEffect(() => {
    if (!isEnabled || applied.current === wanted) return;
    applied.current = wanted;
    // The group measures its new width at the end of the next frame.
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(() => group.current?.setLayout(JSON.parse(wanted)));
    });
    return () => cancelAnimationFrame(frame);
  }, [group, wanted, isEnabled]);
  return group;
}

/** In pixels: room for the client's three buttons, or for a heading and a few lines. */
const getMinSize = (orientation: SplitPane['orientation']): number =>
  orientation === 'horizontal' ? 222 : 122;
