import { X } from 'lucide-react';
import {
  type CSSProperties,
  type MouseEvent,
  type ReactNode,
  useLayoutEffect,
  useRef,
} from 'react';
import { handleMessage } from '#engine/session/sandbox/networkRun';
import { listWaitingMessages, nameWaitingMessage } from '#engine/snapshot/singleValue';
import type { Box } from '#lib/geometry';
import { Menu, MenuItem } from '../../../design-system/Menu.tsx';
import { withLabel } from '../../../diagrams/timeline/types/marks.ts';
import type { TimelineDrawing } from '../../../diagrams/timeline/view/Timeline.tsx';
import { usePageSession, useSession } from '../../../hooks/useSession.ts';
import { usePhraseFormatter } from '../../../hooks/useVocabulary.ts';
import { listWaitingBoxes, listWaitingFolds, type WaitingFold } from './waitingTargets.ts';
import './waitingMessages.css';

/**
 * The buttons with which the user delivers or drops waiting messages in *Be the network*. They are
 * overlaid on the messages' boxes in the *Ballots* view, and on collapsed columns that hide such
 * boxes.
 */
export function WaitingMessages({ drawing }: { readonly drawing: TimelineDrawing }): ReactNode {
  const { layout, fontSize, nameWidth } = drawing;
  const session = usePageSession();
  const text = usePhraseFormatter();
  const snapshot = useSession((state) => state.snapshot);
  const names = new Map(
    listWaitingMessages(snapshot).map((one) => [one.id, text(nameWaitingMessage(one))]),
  );
  const container = useRef<HTMLDivElement>(null);
  const wasKeyPressed = useRef(false);

  // Once a box's last message is delivered, its button disappears, and the keyboard focus would be
  // lost.
  useLayoutEffect(() => {
    const root = container.current;
    const hasLostFocus = wasKeyPressed.current && document.activeElement === document.body;
    if (!root || !hasLostFocus) return;
    wasKeyPressed.current = false;
    const latest = [...root.querySelectorAll<HTMLElement>('.waiting-deliver')].at(-1);
    (latest ?? root.parentElement?.querySelector('svg'))?.focus();
  });

  /**
   * Sets `data-attended` on each message box in the SVG whose overlaid button is hovered or
   * focused. CSS cannot do this, because the box and its button are in different layers.
   */
  function markAttendedBoxes(): void {
    const root = container.current;
    for (const box of root?.querySelectorAll<HTMLElement>('.waiting-box') ?? [])
      root?.parentElement
        ?.querySelector(`.column-mark[data-arrow="${box.dataset.mark}"]`)
        ?.toggleAttribute('data-attended', box.matches(':hover, :focus-within'));
  }
  useLayoutEffect(markAttendedBoxes);

  function act(type: 'deliver' | 'drop', id: number, { detail, currentTarget }: MouseEvent): void {
    wasKeyPressed.current = detail === 0;
    // After a mouse click, Space and a presentation remote should still play the run.
    if (detail > 0) (currentTarget as HTMLElement).blur();
    handleMessage(session, type, id);
  }

  const place = ({ x, y, width, height }: Box): CSSProperties => ({
    left: `${nameWidth + x}em`,
    top: `${y}em`,
    width: `${width}em`,
    height: `${height}em`,
  });

  if (layout.view !== 'columns') return null;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only watches the buttons inside it
    <div
      ref={container}
      className="waiting-messages"
      style={{ fontSize }}
      onPointerOver={markAttendedBoxes}
      onPointerOut={markAttendedBoxes}
      onFocus={markAttendedBoxes}
      onBlur={markAttendedBoxes}
    >
      {listWaitingFolds(layout).map((fold) => (
        <FoldMenu key={fold.key} fold={fold} names={names} style={place(fold.box)} />
      ))}
      {listWaitingBoxes(layout).map(({ key, id, markId, box, offer }) => (
        <div key={key} className="waiting-box" data-mark={markId} style={place(box)}>
          <button
            type="button"
            className="waiting-deliver"
            aria-label={withLabel(`Deliver ${names.get(id)}`, offer)}
            onClick={(event) => act('deliver', id, event)}
          />
          <button
            type="button"
            className="waiting-drop"
            aria-label={`Drop ${names.get(id)}`}
            title="Drop it permanently"
            onClick={(event) => act('drop', id, event)}
          >
            <X aria-hidden="true" />
          </button>
        </div>
      ))}
    </div>
  );
}

interface FoldMenuProps {
  readonly fold: WaitingFold;
  readonly names: ReadonlyMap<number, string>;
  readonly style: CSSProperties;
}

function FoldMenu({ fold, names, style }: FoldMenuProps): ReactNode {
  const session = usePageSession();
  const { ids, title, isUpright, pannedBy } = fold;
  const count = `${ids.length} waiting`;
  return (
    <Menu
      trigger={
        <button
          type="button"
          className="waiting-fold"
          translate="no"
          aria-label={`${count}: ${title}`}
          data-upright={isUpright}
          style={style}
        >
          <b>{count}</b> {fold.hasRoomForTitle && <span>{title}</span>}
        </button>
      }
    >
      {ids.map((id) => (
        <MenuItem
          key={id}
          label={`Deliver ${names.get(id)}`}
          onSelect={() => handleMessage(session, 'deliver', id)}
        />
      ))}
      <MenuItem label="Show these columns" onSelect={() => session.lookAt({ pannedBy })} />
    </Menu>
  );
}
