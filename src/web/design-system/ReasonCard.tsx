import {
  type CSSProperties,
  type ReactNode,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useReducer,
  useRef,
  useState,
} from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { boxesOverlap, clamp } from '#lib/geometry';
import { BREAKPOINTS } from './breakpoints.ts';
import { POPUP } from './popups.ts';
import {
  NO_SUBJECTS,
  POINTING_DELAY_MS,
  type ReasonSubject,
  reasonSubjects,
  selectSubject,
} from './reasonSubjects.ts';
import { TextWithValues } from './TextWithValues.tsx';
import { useHeldCard } from './useHeldCard.ts';
import { useWindowKeys } from './useWindowKeys.ts';
import './clickLabel.css';

/** The smallest font size of the tooltip, in px. `MARGIN` is in px too. */
const MIN_FONT_SIZE = 14;
const MARGIN = 8;
/** The maximum width of the tooltip, in em. `ROOM_BELOW` and `ROOM_ABOVE_DIAGRAM` are in em too. */
const MAX_WIDTH = 23;
const ROOM_BELOW = 8;
const ROOM_ABOVE_DIAGRAM = 7;

/** Whether a condition has been true without interruption for `POINTING_DELAY_MS`. */
function useHasLasted(holds: boolean): boolean {
  const [hasLasted, setHasLasted] = useState(false);
  useLayoutEffect(() => {
    if (!holds) return;
    const timer = setTimeout(() => setHasLasted(true), POINTING_DELAY_MS);
    return () => {
      clearTimeout(timer);
      setHasLasted(false);
    };
  }, [holds]);
  return hasLasted;
}

/**
 * Records what the explanatory tooltip should describe for the pointer or the keyboard focus. That
 * is the closest element with a `data-reason` attribute, starting at `target`, or nothing if there
 * is none.
 */
function setSubject(by: 'pointed' | 'focused', target: EventTarget | null): void {
  const isOnPage = target instanceof Element && target.isConnected;
  const element = isOnPage ? target.closest('[data-reason]') : null;
  const reason = element?.getAttribute('data-reason');
  const subject = element && reason ? { element, reason } : null;
  const current = reasonSubjects.getState()[by];
  const isSame = current?.element === subject?.element && current?.reason === subject?.reason;
  if (!isSame) reasonSubjects.setState({ [by]: subject });
}

/**
 * Returns the position and size of the tooltip that explains `element`, kept inside the window. The
 * tooltip goes above `diagram` if that is given and there is space. Otherwise it preferably goes
 * below the element, because the label that previews a click appears above the element.
 */
function getPosition({ element, parts = [], diagram }: ReasonSubject): CSSProperties {
  // In a low window, a card below its cell would cover all the other rows of a grid.
  const grid = matchMedia(BREAKPOINTS.short).matches ? element.closest('[role="grid"]') : null;
  const boxes = [grid ?? element, ...parts].map((part) => part.getBoundingClientRect());
  const { left, right } = element.getBoundingClientRect();
  const top = Math.min(...boxes.map((box) => box.top));
  const bottom = Math.max(...boxes.map((box) => box.bottom));
  // On a slide, the card is as legible as the diagram that it explains.
  const fontSize = Math.max(MIN_FONT_SIZE, Number.parseFloat(getComputedStyle(element).fontSize));
  const width = Math.min(MAX_WIDTH * fontSize, innerWidth - 2 * MARGIN);
  const x = clamp((left + right - width) / 2, MARGIN, innerWidth - width - MARGIN);
  const diagramTop = Math.min(top, diagram?.getBoundingClientRect().top ?? 0);
  const fitsAboveDiagram = diagramTop >= ROOM_ABOVE_DIAGRAM * fontSize;
  if (fitsAboveDiagram)
    return { left: x, width, fontSize, bottom: innerHeight - diagramTop + MARGIN };
  const fitsBelow = innerHeight - bottom >= Math.min(ROOM_BELOW * fontSize, top);
  const y = fitsBelow ? { top: bottom + MARGIN } : { bottom: innerHeight - top + MARGIN };
  return { left: x, width, fontSize, ...y };
}

/**
 * Hides the explanatory tooltip while it would cover a notification, whose buttons must stay
 * visible.
 */
function giveWayToNotices(card: HTMLElement | null): void {
  if (!card) return;
  // A hidden card has no box to compare.
  card.hidden = false;
  card.hidden = [...document.querySelectorAll('.toast')].some((notice) =>
    boxesOverlap(notice.getBoundingClientRect(), card.getBoundingClientRect()),
  );
}

/**
 * Tracks which element is hovered, tapped or focused, so that the tooltip can explain it.
 * @returns a function that removes the listeners
 */
function followPointerAndFocus(): () => void {
  const listening = new AbortController();
  const options = { signal: listening.signal, capture: true, passive: true };
  function onPointerMove({ target, pointerType, buttons }: PointerEvent): void {
    if (pointerType !== 'touch') setSubject('pointed', buttons === 0 ? target : null);
  }
  function onPointerUp({ target, pointerType }: PointerEvent): void {
    if (pointerType !== 'mouse') setSubject('pointed', target);
  }
  function onPointerOut({ relatedTarget, pointerType }: PointerEvent): void {
    const hasLeftPage = pointerType === 'mouse' && relatedTarget === null;
    if (hasLeftPage) setSubject('pointed', null);
  }
  function onFocus({ target }: FocusEvent): void {
    if ((target as Element).matches(':focus-visible')) setSubject('focused', target);
  }
  document.addEventListener('pointermove', onPointerMove, options);
  document.addEventListener('pointerup', onPointerUp, options);
  document.addEventListener('pointerout', onPointerOut, options);
  // Listen in the bubble phase, because a diagram may set its `data-reason` only when it gets the
  // focus.
  document.addEventListener('focusin', onFocus, { ...options, capture: false });
  for (const type of ['pointerdown', 'wheel', 'pointercancel'])
    document.addEventListener(type, () => setSubject('pointed', null), options);
  for (const type of ['pointerdown', 'focusout'])
    document.addEventListener(type, () => setSubject('focused', null), options);
  return () => listening.abort();
}

/**
 * Reads the explanations of the hovered and focused elements again. The run may have changed or
 * removed those elements, and the tooltip must not show outdated text.
 */
function refreshSubjects(): void {
  for (const by of ['pointed', 'focused'] as const)
    setSubject(by, reasonSubjects.getState()[by]?.element ?? null);
}

/**
 * Whether the element that a tooltip explains has since been removed, or now has a different
 * explanation. This is checked for a tooltip that stays open after the pointer has left the
 * element.
 */
function isOutdated({ element, parts, reason }: ReasonSubject): boolean {
  if (parts) return !parts.some((part) => part.isConnected);
  return !element.isConnected || element.getAttribute('data-reason') !== reason;
}

/**
 * The tooltip that explains whatever the user has hovered over, focused with the keyboard or
 * tapped. It must be mounted before the screens, so that it receives Escape first.
 */
export function ReasonCard({ isEnabled }: { readonly isEnabled: boolean }): ReactNode {
  const current = useStore(reasonSubjects, (subjects) =>
    isEnabled ? selectSubject(subjects) : null,
  );
  const isPointed = useStore(
    reasonSubjects,
    ({ pointed, aimed }) => pointed !== null || aimed?.isByKeyboard === false,
  );
  const position = useRef<CSSProperties>(undefined);
  const card = useRef<HTMLParagraphElement>(null);
  const [held, releaseCard] = useHeldCard(card, isPointed ? current : null);
  const subject = held?.subject ?? current;
  const isDue = useHasLasted(subject !== null);
  const [, moveCard] = useReducer((count: number) => count + 1, 0);
  useEffect(followPointerAndFocus, []);
  useLayoutEffect(() => giveWayToNotices(card.current));

  function onKeyDown(event: KeyboardEvent): void {
    // A key may change the diagram, which puts something else under a pointer that has not moved.
    setSubject('pointed', null);
    releaseCard();
    const closesCard = event.key === 'Escape' && subject !== null && !document.querySelector(POPUP);
    if (!closesCard) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    subject.onClose?.();
    reasonSubjects.setState(NO_SUBJECTS);
  }
  useWindowKeys(onKeyDown, { capture: true });

  const onPageChange = useEffectEvent(() => {
    refreshSubjects();
    giveWayToNotices(card.current);
    if (held && isOutdated(held.subject)) releaseCard();
  });

  useEffect(() => {
    if (!subject) return;
    refreshSubjects();
    const observer = new MutationObserver(() => onPageChange());
    observer.observe(document.body, {
      subtree: true,
      childList: true,
      attributeFilter: ['data-reason'],
    });
    document.addEventListener('scroll', moveCard, { capture: true });
    return () => {
      observer.disconnect();
      document.removeEventListener('scroll', moveCard, { capture: true });
    };
  }, [subject]);

  if (!subject) return null;
  // Keep a held card's position, because a timeline removes the subject's element when the pointer
  // leaves the arrow.
  if (!held) position.current = isDue ? getPosition(subject) : { display: 'none' };
  const isLeft = subject.reason !== current?.reason;
  return createPortal(
    <div className="reason-anchor" style={position.current} aria-hidden="true">
      <p ref={isDue ? card : null} className="reason-card" data-left={isLeft}>
        <TextWithValues text={subject.reason} />
        {subject.action && (
          <span className="click-label" data-verb={subject.isByKeyboard ? 'Press Enter' : 'Click'}>
            {subject.action}
          </span>
        )}
        {subject.hint && <span className="reason-hint">{subject.hint}</span>}
      </p>
    </div>,
    subject.element.closest('dialog') ?? document.body,
  );
}
