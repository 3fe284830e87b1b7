import { createStore, type StoreApi } from 'zustand';

/**
 * An element for which the explanatory tooltip (`ReasonCard`) is shown, with the tooltip's content.
 */
export interface ReasonSubject {
  readonly reason: string;
  readonly element: Element;
  /** Further elements that the tooltip must not cover. */
  readonly parts?: readonly Element[];
  /**
   * The diagram that the user is about to change by clicking. The tooltip is placed above this
   * diagram if there is space.
   */
  readonly diagram?: Element | null;
  /**
   * What clicking the element or pressing Enter will do, such as "drop it". The tooltip shows it
   * below the explanation.
   */
  readonly action?: string | undefined;
  readonly hint?: string | undefined;
  readonly isByKeyboard?: boolean;
  onClose?(): void;
}

interface ReasonSubjects {
  readonly pointed: ReasonSubject | null;
  /**
   * The item that the user has hovered over or reached by keyboard in a timeline. A timeline finds
   * that item from coordinates rather than from DOM events, and reports it here.
   */
  readonly aimed: ReasonSubject | null;
  readonly focused: ReasonSubject | null;
}

/**
 * How long the pointer must hover before an explanation appears. A pointer that only passes over an
 * element should neither flash a tooltip nor cause the work of laying one out.
 */
export const POINTING_DELAY_MS = 200;

export const NO_SUBJECTS: ReasonSubjects = { pointed: null, aimed: null, focused: null };

export const reasonSubjects: StoreApi<ReasonSubjects> = createStore(() => NO_SUBJECTS);

/**
 * Returns the item that the tooltip should explain. An item under the pointer takes priority over
 * one reached by keyboard.
 */
export function selectSubject({ pointed, aimed, focused }: ReasonSubjects): ReasonSubject | null {
  return aimed?.isByKeyboard ? (pointed ?? aimed) : (aimed ?? pointed ?? focused);
}
