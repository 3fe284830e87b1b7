import type { FormEvent, KeyboardEvent } from 'react';
import { parseWholeNumber } from '#lib/typedNumber';
import { useSessionPart } from '../../../hooks/useSession.ts';
import { useSlideProgress } from '../hooks/useSlideProgress.ts';

interface GoToSlideFormProps {
  /** The digits typed before the form opened. */
  readonly typed: string;
  onClose(): void;
}

/** Jumps to a slide when the user types its number and presses Enter. */
export function GoToSlideForm({ typed, onClose }: GoToSlideFormProps) {
  const { goToSlide } = useSessionPart('lessonPlayer');
  const { showToast } = useSessionPart('notices');
  const { slides, slide } = useSlideProgress();

  function onSubmit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    const wanted = parseWholeNumber(String(new FormData(event.currentTarget).get('slide')));
    onClose();
    if (wanted >= 1 && wanted <= slides) goToSlide(wanted - 1);
    else showToast(`The slides have the numbers 1 to ${slides}.`);
  }

  function onKeyDown({ key }: KeyboardEvent): void {
    if (key === 'Escape') onClose();
  }

  return (
    <form className="go-to-slide" onSubmit={onSubmit}>
      <label>
        Go to slide
        <input
          name="slide"
          inputMode="numeric"
          autoComplete="off"
          // biome-ignore lint/a11y/noAutofocus: the user is already typing
          autoFocus
          defaultValue={typed || slide + 1}
          onFocus={({ target }) => target.setSelectionRange(typed.length, target.value.length)}
          onKeyDown={onKeyDown}
          onBlur={onClose}
        />
        of {slides}
      </label>
    </form>
  );
}
