import { range } from 'd3-array';
import {
  type ClipboardEvent,
  Fragment,
  type KeyboardEvent,
  type ReactElement,
  useEffect,
  useId,
  useRef,
} from 'react';
import type { Refusal } from '#coursework/log-setup/buildLog';
import type { CellPlace } from '#coursework/log-setup/log';
import { parseRows } from '#coursework/log-setup/spelling';
import { LOG_GRID } from '#engine/scenario/format/limits';
import { getProtocol } from '#protocols/registry/protocols';
import { phrase, toPhrase } from '#protocols/shared/phrase';
import { type Address, formatAddress } from '#simulator/address';
import { usePhraseFormatter } from '../../../hooks/useVocabulary.ts';
import { getCell, getCellLooks, type LogDraft, withCell, withPastedRows } from './logDraft.ts';
import '../../../design-system/badges.css';

interface LogGridProps {
  readonly draft: LogDraft;
  /**
   * Why the typed log was rejected, or null. The cell at fault is highlighted and focused, and the
   * reason is shown under its row.
   */
  readonly refusal: Refusal | null;
  onChange(draft: LogDraft): void;
  onRefuse(refusal: Refusal): void;
}

/** How far each arrow key moves the focus in the grid, as `[rows, columns]`. */
const ARROW_STEPS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

function focusCell(table: HTMLElement | null, { server, column }: CellPlace): void {
  const field = table?.querySelector<HTMLInputElement>(`[name="cell-${server}-${column}"]`);
  field?.focus();
  field?.select();
}

/**
 * The grid in which the user types a replicated log. It has a row for each server, and a text field
 * for each slot.
 */
export function LogGrid({ draft, refusal, onChange, onRefuse }: LogGridProps): ReactElement {
  const table = useRef<HTMLTableElement>(null);
  const reasonId = useId();
  const { first, slotName } = getProtocol(draft.protocol);
  const text = usePhraseFormatter();
  const decided = text(phrase`decided`);
  const looks = getCellLooks(draft);
  const nameCell = ({ server, column }: CellPlace): string =>
    `${formatAddress(server)}, ${slotName} ${first + column}`;
  useEffect(() => {
    if (refusal) focusCell(table.current, refusal);
  }, [refusal]);

  function move(event: KeyboardEvent<HTMLInputElement>, { server, column }: CellPlace): void {
    const [down, right] = ARROW_STEPS[event.key] ?? [0, 0];
    const { selectionStart, selectionEnd, value } = event.currentTarget;
    // Inside a text, the left and right arrows move the caret first.
    const movesCaret =
      right < 0 ? selectionStart !== 0 : right > 0 && selectionEnd !== value.length;
    const hasModifier = event.shiftKey || event.altKey || event.ctrlKey || event.metaKey;
    if ((!down && !right) || movesCaret || hasModifier || event.nativeEvent.isComposing) return;
    event.preventDefault();
    focusCell(table.current, { server: server + down, column: column + right });
  }

  function paste(event: ClipboardEvent, place: CellPlace): void {
    const rows = parseRows(event.clipboardData.getData('text/plain'));
    const isOneCell = rows.length === 1 && rows[0]?.cells.length === 1 && !rows[0].server;
    if (isOneCell) return;
    event.preventDefault();
    const pasted = withPastedRows(draft, place, rows);
    if (typeof pasted === 'string') onRefuse({ ...place, kind: 'unreadable', reason: pasted });
    else onChange(pasted);
  }

  function setCrashed(server: Address, isCrashed: boolean): void {
    const others = draft.crashed.filter((one) => one !== server);
    onChange({ ...draft, crashed: isCrashed ? [...others, server] : others });
  }

  function renderCell(place: CellPlace): ReactElement {
    const { server, column } = place;
    const cell = getCell(draft, place);
    const { state, colour } = looks[column]?.[server - 1] ?? {};
    const isRefused = refusal?.server === server && refusal.column === column;
    return (
      <td key={column} data-state={state} data-look={colour} data-refused={isRefused || undefined}>
        <input
          name={`cell-${server}-${column}`}
          aria-label={nameCell(place)}
          aria-invalid={isRefused || state === 'unreadable'}
          aria-describedby={isRefused ? reasonId : undefined}
          value={cell.text}
          autoCapitalize="off"
          autoComplete="off"
          spellCheck={false}
          data-focus={(server === 1 && column === 0) || undefined}
          onChange={({ target }) =>
            onChange(withCell(draft, place, { ...cell, text: target.value }))
          }
          onKeyDown={(event) => move(event, place)}
          onPaste={(event) => paste(event, place)}
        />
        <label>
          <input
            type="checkbox"
            aria-label={`${nameCell(place)}, ${decided}`}
            checked={cell.decided ?? false}
            onChange={({ target }) =>
              onChange(withCell(draft, place, { ...cell, decided: target.checked }))
            }
          />
          {decided}
        </label>
      </td>
    );
  }

  function renderRefusal({ reason, suggestion, ...place }: Refusal): ReactElement {
    return (
      <tr>
        <td colSpan={LOG_GRID.slots + 1}>
          <div className="log-setup-refusal">
            <p id={reasonId} className="form-error" role="alert">
              <b>{nameCell(place)}:</b>{' '}
              {text(toPhrase(suggestion ? `${reason} ${suggestion.description}` : reason))}
            </p>
            {suggestion && (
              <button
                type="button"
                className="button"
                onClick={() => {
                  onChange(withCell(draft, suggestion, suggestion.cell));
                  focusCell(table.current, suggestion);
                }}
              >
                Make this change
              </button>
            )}
          </div>
        </td>
      </tr>
    );
  }

  return (
    <div className="log-setup-grid">
      <table ref={table} aria-label="Log">
        <thead>
          <tr>
            <th scope="col">{slotName}</th>
            {range(first, first + LOG_GRID.slots).map((slot) => (
              <th key={slot} scope="col">
                {slot}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {range(1, draft.size + 1).map((server) => (
            <Fragment key={server}>
              <tr>
                <th scope="row">
                  <span translate="no">{formatAddress(server)}</span>
                  <label>
                    <input
                      type="checkbox"
                      aria-label={`${formatAddress(server)} crashed`}
                      checked={draft.crashed.includes(server)}
                      onChange={({ target }) => setCrashed(server, target.checked)}
                    />
                    crashed
                  </label>
                </th>
                {range(LOG_GRID.slots).map((column) => renderCell({ server, column }))}
              </tr>
              {refusal?.server === server && renderRefusal(refusal)}
            </Fragment>
          ))}
        </tbody>
      </table>
    </div>
  );
}
