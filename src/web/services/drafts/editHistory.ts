import type { StoreApi } from 'zustand/vanilla';
import type { Run } from '#engine/scenario/run';
import { describeEdit } from '#engine/session/drafts/describeEdit';
import type { LessonDraft } from '#engine/session/drafts/lessonDraft';
import type { Session } from '#engine/session/session';

/** An edit that Undo can take back. */
export interface EditStep {
  readonly before: LessonDraft | null;
  /** The number of the run's actions at the time, which places the edit among them. */
  readonly actionCount: number;
  readonly eventIndex: number;
  readonly description: string;
}

/** The edits of each run's lesson, in order. Any change of the draft's store is an edit. */
export interface EditHistory {
  count(): number;
  list(): readonly EditStep[];
  /** Null unless an edit is the last thing that the user did. Otherwise returns a function that redoes it. */
  undo(): (() => void) | null;
  /** Shows the edits of the run that has been opened. */
  enter(run: Run): void;
  /** Replaces the open run's edits and their history. That is no edit. */
  load(draft: LessonDraft | null, steps?: readonly EditStep[]): void;
  /** Calls back after each change. `isEdit` is also true for Undo and Redo. */
  onChange(listener: (isEdit: boolean) => void): void;
}

interface RunEdits {
  draft: LessonDraft | null;
  steps: readonly EditStep[];
}

export function createEditHistory(
  session: Session,
  store: StoreApi<LessonDraft | null>,
): EditHistory {
  const { record, notices, playback } = session;
  let open: RunEdits = { draft: null, steps: [] };
  const byRun = new WeakMap([[record.getCurrentRun().run, open]]);
  const listeners: ((isEdit: boolean) => void)[] = [];
  /** What the latest edit was typing, if further keys belong to it. */
  let typing: string | null = null;

  function show(draft: LessonDraft | null, steps: readonly EditStep[], isEdit: boolean): void {
    Object.assign(open, { draft, steps });
    typing = null;
    store.setState(draft, true);
    for (const listener of listeners) listener(isEdit);
  }

  function findLastStep(): EditStep | undefined {
    const step = open.steps.at(-1);
    return step && step.actionCount >= session.store.getState().undoable ? step : undefined;
  }

  store.subscribe((draft) => {
    if (draft === open.draft) return;
    const { undoable: actionCount, eventIndex, toast } = session.store.getState();
    const { description, keystroke } = describeEdit(open.draft, draft, record.getCaptionedBranch());
    const goesOnTyping = keystroke !== null && keystroke === typing && findLastStep();
    const step = { before: open.draft, actionCount, eventIndex, description };
    show(draft, goesOnTyping ? open.steps : [...open.steps, step], true);
    typing = keystroke;
    // Its buttons would now take back this edit.
    if (toast?.undo || toast?.offers) notices.dismissToast();
  });

  return {
    count: () => open.steps.length,
    list: () => open.steps,
    undo() {
      const step = findLastStep();
      if (!step) return null;
      const { draft, steps } = open;
      const { eventIndex } = session.store.getState();
      show(step.before, steps.slice(0, -1), true);
      playback.seek(step.eventIndex);
      notices.showToast(`Undone: ${step.description}`);
      return () => {
        show(draft, steps, true);
        playback.seek(eventIndex);
        notices.showToast(`Redone: ${step.description}`, true);
      };
    },
    enter(run) {
      open = byRun.get(run) ?? { draft: null, steps: [] };
      byRun.set(run, open);
      show(open.draft, open.steps, false);
    },
    load: (draft, steps = []) => show(draft, steps, false),
    onChange: (listener) => void listeners.push(listener),
  };
}
