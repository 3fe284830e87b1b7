import { ChevronsRight } from 'lucide-react';
import { type KeyboardEvent, type MouseEvent, useEffect, useRef } from 'react';
import { handleKeyOnTarget } from '../../page/commands/keyDispatch';
import { useHighlights } from '../../page/hooks/useHighlights';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { getConfigurationChanges } from '../../session/selectors/configurations';
import { getHighestSlot } from '../../session/selectors/logCells';
import { getLogMarkers } from '../../session/selectors/logMarkers';
import { ChosenValuesRow } from './ChosenValuesRow';
import { countFittingColumns } from './columnWindow';
import { FROZEN_COLUMN_COUNT, getColumnInsetStyle, getSelectionTargetAt } from './gridLayout';
import { type GridPosition, moveInGrid } from './gridNavigation';
import { LogHeaderRow } from './LogHeaderRow';
import { LogServerRow } from './LogServerRow';
import { getGridAriaProps, type LogRowProps } from './rowProps';
import { useColumnWindow } from './useColumnWindow';
import { useRovingTabIndex } from './useRovingTabIndex';

/** A grid of servers by slots. Only the visible columns are rendered. */
export function LogGrid() {
  const session = usePageSession();
  const servers = useSession((state) => state.snapshot.world.nodes.length);
  const protocol = useSession((state) => state.snapshot.protocol);
  const terms = useProtocolTerms();
  /** The column of the newest slot; -1 before anything is proposed. */
  const newest = useSession((state) => getHighestSlot(state.snapshot)) - terms.first;
  const snapshot = useSession((state) => state.snapshot);
  const observer = useSession((state) => state.preferences.observer);
  const selection = useSession((state) => state.selection);
  const focus = useSession((state) => state.focus);
  const focusColumn = focus - terms.first;
  const highlights = useHighlights();
  const {
    refs,
    count,
    first,
    end,
    lane: viewport,
    following,
    onScroll,
    reveal,
    follow,
  } = useColumnWindow(newest);
  const changes = getConfigurationChanges(snapshot).filter(
    ({ slot }) => slot < terms.first + count,
  );
  const grid = useRef<HTMLDivElement>(null);
  const roving = useRovingTabIndex(grid, { first, end });

  // Scroll to what was selected in another view.
  useEffect(() => {
    if (selection && selection.kind !== 'server') reveal(focusColumn);
  }, [selection, focusColumn, reveal]);

  const headRows = observer ? 2 : 1;
  const rows = headRows + servers;

  function onKeyDown(event: KeyboardEvent<HTMLDivElement>) {
    const from = getGridPosition(event.target);
    if (!from || event.altKey) return;
    const to = moveInGrid(event, from, {
      rows,
      columns: FROZEN_COLUMN_COUNT + count,
      page: countFittingColumns(viewport),
    });
    if (to) {
      // The frozen columns are always visible, but Home still scrolls to the start of the log.
      if (to.column >= FROZEN_COLUMN_COUNT || event.key === 'Home') {
        reveal(Math.max(0, to.column - FROZEN_COLUMN_COUNT));
      }
      roving.moveTo(observer && to.row === 1 ? skipSpannedColumns(to, event.key) : to);
    } else if (event.key === 'Enter') session.select(getSelectionTargetAt(event.target));
    else if (!handleKeyOnTarget(session, getSelectionTargetAt(event.target), event)) return;
    event.preventDefault();
  }

  function onClick({ target }: MouseEvent) {
    const selectionTarget = getSelectionTargetAt(target);
    if (selectionTarget) session.select(selectionTarget);
  }

  const shared: Omit<LogRowProps, 'row'> = {
    columns: withTabStopColumn(range(first, end), roving.stop.column - FROZEN_COLUMN_COUNT),
    count,
    terms,
    roving,
    highlights,
    selection,
  };
  return (
    <div
      className="log"
      style={
        {
          '--log-servers': servers,
          '--log-more-digits': Math.max(0, String(count).length - 3),
          '--log-head-rows': headRows,
          '--log-last-letters': getLogMarkers(protocol, terms).at(-1)?.label.length,
        } as React.CSSProperties
      }
    >
      <i className="log-probe" ref={refs.probe} />
      <div className="log-scroller" ref={refs.scroller} onScroll={onScroll}>
        {/* biome-ignore lint/a11y/noStaticElementInteractions: the role comes from the spread props */}
        <div
          ref={grid}
          className="log-grid"
          {...getGridAriaProps(terms.position, rows, FROZEN_COLUMN_COUNT + count)}
          onKeyDown={onKeyDown}
          onClick={onClick}
          onPointerOver={({ target }) => session.hover(getSelectionTargetAt(target))}
          onPointerLeave={() => session.hover(null)}
          onFocus={(event) => {
            roving.onFocus(event);
            session.hover(getSelectionTargetAt(event.target));
          }}
          onBlur={(event) => {
            roving.onBlur(event);
            session.hover(null);
          }}
        >
          <i className="log-focus" style={getColumnInsetStyle(focusColumn, 'var(--log-frozen)')} />
          {changes.map(({ slot }) => (
            <i
              key={slot}
              className="log-change"
              data-position={slot}
              style={getColumnInsetStyle(slot - terms.first, 'var(--log-frozen)')}
            />
          ))}
          <LogHeaderRow {...shared} row={0} focus={focus} frozen={refs.frozen} />
          {observer && <ChosenValuesRow {...shared} row={1} />}
          {range(1, servers + 1).map((server, i) => (
            <LogServerRow key={server} {...shared} row={headRows + i} server={server} />
          ))}
        </div>
      </div>
      {newest < 0 && (
        <p className="log-empty">Nothing has been proposed yet. {terms.emptyLogHint}</p>
      )}
      {!following && (
        <button type="button" className="button log-newest" onClick={follow}>
          Newest <ChevronsRight size={14} aria-hidden="true" />
        </button>
      )}
    </div>
  );
}

/** In the chosen-values row, one header spans all frozen columns. */
function skipSpannedColumns({ row, column }: GridPosition, key: string): GridPosition {
  if (column >= FROZEN_COLUMN_COUNT) return { row, column };
  return { row, column: key === 'ArrowRight' ? FROZEN_COLUMN_COUNT : 0 };
}

const range = (first: number, end: number) =>
  Array.from({ length: end - first }, (_, i) => first + i);

function withTabStopColumn(columns: readonly number[], stop: number): readonly number[] {
  return stop < 0 || columns.includes(stop) ? columns : [...columns, stop].sort((a, b) => a - b);
}

function getGridPosition(target: EventTarget): GridPosition | null {
  if (!(target instanceof HTMLElement)) return null;
  const { row, column } = target.dataset;
  return row === undefined || column === undefined
    ? null
    : { row: Number(row), column: Number(column) };
}
