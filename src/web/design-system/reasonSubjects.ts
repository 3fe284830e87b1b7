import { createStore, type StoreApi } from 'zustand';

/** What the reason card explains. */
export interface ReasonSubject {
  readonly reason: string;
  readonly element: Element;
  /** Further elements that the card must not cover. */
  readonly parts?: readonly Element[];
  /** A diagram that the user is about to change. The card stays above it, where there is room. */
  readonly diagram?: Element | null;
  /** What a click or Enter will do, such as "drop it". */
  readonly action?: string | undefined;
  readonly hint?: string | undefined;
  readonly isByKeyboard?: boolean;
  onClose?(): void;
}

interface ReasonSubjects {
  readonly pointed: ReasonSubject | null;
  /** A timeline finds its target by geometry, and reports it here. */
  readonly aimed: ReasonSubject | null;
  readonly focused: ReasonSubject | null;
}

/** A pointer that only passes by should neither flash an explanation nor pay for its layout. */
export const POINTING_DELAY_MS = 200;

export const NO_SUBJECTS: ReasonSubjects = { pointed: null, aimed: null, focused: null };

export const reasonSubjects: StoreApi<ReasonSubjects> = createStore(() => NO_SUBJECTS);

/** The pointer comes before the keyboard. */
export function selectSubject({ pointed, aimed, focused }: ReasonSubjects): ReasonSubject | null {
  return aimed?.isByKeyboard ? (pointed ?? aimed) : (aimed ?? pointed ?? focused);
}
