import { type KeyboardEvent, type PointerEvent, type ReactNode, useMemo, useState } from 'react';
import { ErrorBoundary } from '../../page/components/ErrorBoundary';
import {
  loadPaneSizes,
  MIN_PANE_PERCENT,
  moveDivider,
  type PaneSizes,
  savePaneSizes,
} from './paneSizes';
import './splitView.css';

export interface SplitPane {
  /** Also used as its label. */
  readonly id: string;
  /** Initial relative size. */
  readonly size: number;
  readonly view: ReactNode;
}

interface SplitViewProps {
  readonly storageKey: string;
  readonly orientation: 'horizontal' | 'vertical';
  readonly panes: readonly SplitPane[];
}

/** The keys that move a divider backwards and forwards. */
const ARROW_KEYS = { horizontal: ['ArrowLeft', 'ArrowRight'], vertical: ['ArrowUp', 'ArrowDown'] };
const KEY_STEP_PERCENT = 5;
const FULL_PERCENT = 100;

/** Panes in a row or column, with draggable dividers. Sizes are saved. */
export function SplitView({ storageKey, orientation, panes }: SplitViewProps) {
  const ids = panes.map(({ id }) => id).join();
  const saved = useMemo(() => loadPaneSizes(storageKey, ids.split(',')), [storageKey, ids]);
  const [own, setOwn] = useState<{ of: string; sizes: PaneSizes } | null>(null);
  const key = `${storageKey} ${ids}`;
  const sizes = own?.of === key ? own.sizes : (saved ?? getDefaultSizes(panes));

  function resize(changed: PaneSizes) {
    setOwn({ of: key, sizes: changed });
    savePaneSizes(storageKey, ids.split(','), changed);
  }

  return (
    <div className="split" data-orientation={orientation}>
      {panes.flatMap(({ id, view }, i) => [
        i > 0 && (
          <Divider
            key={`${id} edge`}
            label={`Resize ${panes[i - 1]?.id} and ${id}`}
            orientation={orientation}
            edge={i - 1}
            sizes={sizes}
            getDefaults={() => getDefaultSizes(panes)}
            onResize={resize}
          />
        ),
        <div key={id} className="split-part" style={{ flexGrow: sizes[i] }}>
          <ErrorBoundary name={id}>{view}</ErrorBoundary>
        </div>,
      ])}
    </div>
  );
}

function getDefaultSizes(panes: readonly SplitPane[]): PaneSizes {
  const whole = panes.reduce((sum, { size }) => sum + size, 0);
  return panes.map(({ size }) => (FULL_PERCENT * size) / whole);
}

interface DividerProps extends Pick<SplitViewProps, 'orientation'> {
  readonly label: string;
  /** The index of the pane before the divider. */
  readonly edge: number;
  readonly sizes: PaneSizes;
  getDefaults(): PaneSizes;
  onResize(sizes: PaneSizes): void;
}

function Divider({ label, orientation, edge, sizes, getDefaults, onResize }: DividerProps) {
  const [drag, setDrag] = useState<{ from: number; sizes: PaneSizes } | null>(null);
  const isRow = orientation === 'horizontal';
  const getPointerPosition = ({ clientX, clientY }: PointerEvent) => (isRow ? clientX : clientY);

  function onPointerDown(event: PointerEvent<HTMLElement>) {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    setDrag({ from: getPointerPosition(event), sizes });
  }

  function onPointerMove(event: PointerEvent<HTMLElement>) {
    const whole = event.currentTarget.parentElement?.getBoundingClientRect();
    if (!drag || !whole) return;
    const by =
      (FULL_PERCENT * (getPointerPosition(event) - drag.from)) /
      (isRow ? whole.width : whole.height);
    onResize(moveDivider(drag.sizes, edge, by));
  }

  function onKeyDown(event: KeyboardEvent) {
    const [less, more] = ARROW_KEYS[orientation];
    const by = {
      [`${less}`]: -KEY_STEP_PERCENT,
      [`${more}`]: KEY_STEP_PERCENT,
      Home: -FULL_PERCENT,
      End: FULL_PERCENT,
    }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    onResize(moveDivider(sizes, edge, by));
  }

  return (
    // biome-ignore lint/a11y/useSemanticElements: an hr is not interactive
    <div
      className="separator"
      role="separator"
      tabIndex={0}
      aria-label={label}
      aria-orientation={isRow ? 'vertical' : 'horizontal'}
      aria-valuenow={Math.round(sizes[edge] ?? 0)}
      aria-valuemin={MIN_PANE_PERCENT}
      aria-valuemax={Math.round(moveDivider(sizes, edge, FULL_PERCENT)[edge] ?? FULL_PERCENT)}
      data-moving={drag ? true : undefined}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onLostPointerCapture={() => setDrag(null)}
      onDoubleClick={() => onResize(getDefaults())}
      onKeyDown={onKeyDown}
    />
  );
}
