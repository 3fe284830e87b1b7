import { range } from 'd3-array';
import {
  type ClipboardEvent,
  Fragment,
  type KeyboardEvent,
  type ReactElement,
  type RefObject,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import type { Refusal } from '#coursework/log-setup/buildLog';
import type { CellPlace } from '#coursework/log-setup/log';
import { isOneCell } from '#coursework/log-setup/paste/readPaste';
import { isSlotMap } from '#coursework/log-setup/spelling';
import { LOG_GRID } from '#engine/scenario/format/limits';
import { getProtocol } from '#protocols/registry/protocols';
import { phrase, toPhrase } from '#protocols/shared/phrase';
import { type Address, formatAddress } from '#simulator/address';
import { usePhraseFormatter } from '../../../hooks/useVocabulary.ts';
import { getCell, getCellLooks, type LogDraft, withCell } from './logDraft.ts';
import '../../../design-system/badges.css';

interface TypedLogGridProps {
  readonly draft: LogDraft;
  /**
   * Why the typed log was rejected, or null. The cell at fault is highlighted and focused, and the
   * reason is shown under its row.
   */
  readonly refusal: Refusal | null;
  /** The id of the typing instructions, which describe the first cell when the dialog opens. */
  readonly hintId: string;
  readonly table: RefObject<HTMLTableElement | null>;
  onChange(draft: LogDraft): void;
  /** Called for a pasted text that is more than one cell. */
  onPaste(text: string, place: CellPlace): void;
}

/** How far each arrow key moves the focus in the grid, as `[rows, columns]`. */
const ARROW_STEPS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

const getFieldName = ({ server, column }: CellPlace): string => `cell-${server}-${column}`;

export function focusCell(table: HTMLElement | null, place: CellPlace): void {
  const field = table?.querySelector<HTMLInputElement>(`[name="${getFieldName(place)}"]`);
  field?.focus();
  field?.select();
}

/**
 * The grid in which the user types a replicated log. It has a row for each server, and a text field
 * for each slot.
 */
export function TypedLogGrid(props: TypedLogGridProps): ReactElement {
  const { draft, refusal, hintId, table, onChange, onPaste } = props;
  const reason = useRef<HTMLParagraphElement>(null);
  const id = useId();
  const [hasLeftCell, setHasLeftCell] = useState(false);
  // A cell's problem is its description, but not while the user is typing there or the alert is
  // saying it. A screen reader would otherwise speak it at each key, or twice.
  const [quietCell, setQuietCell] = useState<string | null>(null);
  const [spoken, setSpoken] = useState('');
  const { first, slotName } = getProtocol(draft.protocol);
  const text = usePhraseFormatter();
  const decided = text(phrase`decided`);
  const looks = getCellLooks(draft);
  const nameCell = ({ server, column }: CellPlace): string =>
    `${formatAddress(server)}, ${slotName} ${first + column}`;
  useLayoutEffect(() => {
    if (!refusal) return;
    focusCell(table.current, refusal);
    setQuietCell(getFieldName(refusal));
    setSpoken('');
    reason.current?.scrollIntoView({ block: 'nearest' });
  }, [refusal, table]);

  function move(event: KeyboardEvent<HTMLInputElement>, { server, column }: CellPlace): void {
    const [down, right] = ARROW_STEPS[event.key] ?? [0, 0];
    const { selectionStart, selectionEnd, value } = event.currentTarget;
    // Inside a text, the left and right arrows move the caret first.
    const movesCaret =
      right < 0 ? selectionStart !== 0 : right > 0 && selectionEnd !== value.length;
    const hasModifier = event.shiftKey || event.altKey || event.ctrlKey || event.metaKey;
    if ((!down && !right) || movesCaret || hasModifier || event.nativeEvent.isComposing) return;
    event.preventDefault();
    const next = { server: server + down, column: column + right };
    const look = looks[next.column]?.[next.server - 1];
    if (!look) return;
    focusCell(table.current, next);
    // Orca takes an arrow key for a move of the caret, and so reads only the new field's text.
    setSpoken((left) => `${left} ${nameCell(next)}. ${look.problem ?? ''}`.trim());
  }

  function paste(event: ClipboardEvent, place: CellPlace): void {
    const pasted = event.clipboardData.getData('text/plain');
    if (isOneCell(pasted)) return;
    event.preventDefault();
    onPaste(pasted, place);
  }

  function type(typed: string, place: CellPlace): void {
    setQuietCell(getFieldName(place));
    if (isSlotMap(typed)) onPaste(typed, place);
    else onChange(withCell(draft, place, { ...getCell(draft, place), text: typed }));
  }

  /** Has a screen reader say why the cell cannot be read, if the user has just typed into it. */
  function leave(place: CellPlace, problem?: string): void {
    const isNews = problem && !refusal && quietCell === getFieldName(place);
    setSpoken(isNews ? `${nameCell(place)}: ${problem}` : '');
    setQuietCell(null);
    setHasLeftCell(true);
  }

  function setCrashed(server: Address, isCrashed: boolean): void {
    const others = draft.crashed.filter((one) => one !== server);
    onChange({ ...draft, crashed: isCrashed ? [...others, server] : others });
  }

  function renderCell(place: CellPlace): ReactElement {
    const { server, column } = place;
    const cell = getCell(draft, place);
    const { state, colour, problem } = looks[column]?.[server - 1] ?? {};
    const isRefused = refusal?.server === server && refusal.column === column;
    const name = getFieldName(place);
    const isFirst = server === 1 && column === 0;
    const description = isRefused ? `${id}-reason` : problem && `${id}-${name}`;
    const hint = isFirst && !hasLeftCell ? hintId : undefined;
    return (
      <td key={column} data-state={state} data-look={colour} data-refused={isRefused || undefined}>
        <input
          name={name}
          aria-label={nameCell(place)}
          aria-invalid={isRefused || state === 'unreadable'}
          aria-describedby={(quietCell !== name && description) || hint}
          value={cell.text}
          autoCapitalize="off"
          autoComplete="off"
          spellCheck={false}
          data-focus={isFirst || undefined}
          onChange={({ target }) => type(target.value, place)}
          onBlur={() => leave(place, problem)}
          onKeyDown={(event) => move(event, place)}
          onPaste={(event) => paste(event, place)}
        />
        {problem && (
          <span id={`${id}-${name}`} hidden>
            {problem}
          </span>
        )}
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

  function renderRefusal({ reason: why, kind, suggestion, ...place }: Refusal): ReactElement {
    return (
      <tr>
        <td colSpan={LOG_GRID.slots + 2}>
          <div className="log-setup-refusal">
            <p ref={reason} id={`${id}-reason`} className="form-error" role="alert">
              <b>{nameCell(place)}:</b>{' '}
              {text(toPhrase(suggestion ? `${why} ${suggestion.description}` : why))}
            </p>
            {suggestion && (
              <button
                type="button"
                className="button"
                onClick={() => {
                  onChange(
                    suggestion.cells.reduce((all, one) => withCell(all, one, one.cell), draft),
                  );
                  focusCell(table.current, suggestion.cells[0] ?? place);
                }}
              >
                {kind === 'emptyRows' ? 'Fill in empty rows' : 'Make this change'}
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
            <th scope="col">
              <span className="visually-hidden">server</span>
            </th>
            <th scope="col">crashed</th>
            {range(first, first + LOG_GRID.slots).map((slot) => (
              <th key={slot} scope="col">
                {slotName} {slot}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {range(1, draft.size + 1).map((server) => (
            <Fragment key={server}>
              <tr>
                <th scope="row" translate="no">
                  {formatAddress(server)}
                </th>
                <td className="log-setup-crashed">
                  <label>
                    <input
                      type="checkbox"
                      aria-label={`${formatAddress(server)} crashed`}
                      checked={draft.crashed.includes(server)}
                      onChange={({ target }) => setCrashed(server, target.checked)}
                    />
                  </label>
                </td>
                {range(LOG_GRID.slots).map((column) => renderCell({ server, column }))}
              </tr>
              {refusal?.server === server && renderRefusal(refusal)}
            </Fragment>
          ))}
        </tbody>
      </table>
      <span className="visually-hidden" aria-live="polite">
        {spoken}
      </span>
    </div>
  );
}
