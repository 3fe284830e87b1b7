import type { MouseEvent, PointerEvent, ReactNode } from 'react';
import { memo, useContext, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { SelectionTarget } from '#engine/snapshot/selectionTarget';
import { isSameTarget } from '#engine/snapshot/selectionTarget';
import type { Address } from '#simulator/address';
import { formatAddress } from '#simulator/address';
import { awaitSecondClick } from '../../design-system/doubleClick.ts';
import { isFocusedByPointer } from '../../design-system/focusTracking.ts';
import { isTouch } from '../../design-system/isTouch.ts';
import { usePressOutside } from '../../design-system/usePressOutside.ts';
import { ClickActionsContext } from '../../hooks/clickActionsContext.ts';
import { useDiagramSession, useSession } from '../../hooks/useSession.ts';
import type { ClickAction } from '../../services/clicks/clickActions.ts';
import '../../design-system/clickLabel.css';
import './clickActionButton.css';

interface ClickActionButtonProps {
  readonly target: SelectionTarget;
  readonly name: string;
  readonly action: ClickAction;
  /** Whether Shift-click and Shift+Enter select the target instead of performing the action. */
  readonly canSelect?: boolean | undefined;
}

/**
 * A button laid over a server, a message or a log cell. It shows a label that previews what a click
 * will do, on hover, on keyboard focus or on the first tap.
 */
export function ClickActionButton({ target, name, action, canSelect }: ClickActionButtonProps) {
  const session = useDiagramSession();
  const [isPointed, setPointed] = useState(false);
  // A message has two buttons, which appear together. A server can be hovered in other diagrams too.
  const isPreviewed =
    useStore(session.store, ({ hover }) => isSameTarget(hover, target)) &&
    (isPointed || target.kind === 'message');

  function preview(isWanted: boolean): void {
    setPointed(isWanted);
    session.hover(isWanted ? target : null);
  }

  const onPointer = (event: PointerEvent): void => {
    if (!isTouch(event)) preview(event.type === 'pointermove');
  };

  usePressOutside('.click-action', isPreviewed && isPointed, () => preview(false));

  // A press moves the focus, and the diagram that loses focus clears the hover before the click
  // event fires.
  const wasPreviewedAtPress = useRef(false);
  function onPointerDown(): void {
    wasPreviewedAtPress.current = isPreviewed;
  }

  /**
   * Shows the preview label again when a tap ends, if the press had hidden it. A tap's click event
   * goes to whatever is under the finger at that time, so the label must be back by then.
   */
  function onPointerUp(event: PointerEvent): void {
    if (isTouch(event) && wasPreviewedAtPress.current) preview(true);
  }

  function onClick({ currentTarget, detail, shiftKey }: MouseEvent<HTMLButtonElement>): void {
    if (canSelect && shiftKey) {
      session.select(target);
      return;
    }
    const isByKey = detail === 0 && !isFocusedByPointer(currentTarget);
    const wasPreviewed =
      (detail > 0 ? wasPreviewedAtPress.current : isPreviewed) ||
      (isByKey && currentTarget.matches(':focus-visible'));
    preview(!wasPreviewed);
    if (wasPreviewed) action.perform(session);
    else awaitSecondClick();
  }

  return (
    <button
      type="button"
      className="click-action"
      aria-label={`${name}: ${action.label}`}
      data-offered={isPreviewed}
      onPointerMove={onPointer}
      onPointerLeave={onPointer}
      onPointerDown={onPointerDown}
      onPointerUp={onPointerUp}
      onClick={onClick}
    >
      <span className="click-label">{action.label}</span>
    </button>
  );
}

interface ServerClickActionProps extends Pick<ClickActionButtonProps, 'canSelect'> {
  readonly server: Address;
  /**
   * The diagram that shows this button. It is added to the accessible name, to distinguish the
   * button from the one on the server's card.
   */
  readonly place?: 'log' | 'timeline';
}

/**
 * The button that performs the click action for a server, such as crashing it. It is laid over the
 * server's card, or over its name in the log or timeline.
 */
export const ServerClickAction = memo(function ServerClickAction({
  server,
  place,
  canSelect,
}: ServerClickActionProps): ReactNode {
  const { atServer } = useContext(ClickActionsContext);
  // Few events change what a click does, so subscribe only to the label and look up the action on
  // click.
  const label = useSession(({ snapshot }) => atServer(snapshot, server)?.label);
  if (label === undefined) return null;
  const action: ClickAction = {
    label,
    perform: (session) => atServer(session.store.getState().snapshot, server)?.perform(session),
  };
  const target = { kind: 'server', server } as const;
  const name = `${formatAddress(server)}${place ? ` in the ${place}` : ''}`;
  return <ClickActionButton {...{ target, name, action, canSelect }} />;
});
