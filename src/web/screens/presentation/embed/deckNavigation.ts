import type { PageSession } from '../../../services/pageSession.ts';

/**
 * The commands that a surrounding slide deck can send to the embedded app. They are documented in
 * docs/hosting.md.
 */
export const DECK_COMMANDS = ['first', 'last', 'next', 'previous'] as const;
export type DeckCommand = (typeof DECK_COMMANDS)[number];
export type DeckReply = 'ready' | 'before-first' | 'after-last';

/**
 * Returns the handler for commands from a slide deck in which the app is embedded, such as "next"
 * and "previous". An embedded sandbox counts as a single slide.
 */
export function createDeckNavigation(
  { lessonPlayer, order, layout, exercise }: PageSession,
  send: (reply: DeckReply) => void,
): { run(command: DeckCommand): void } {
  const hasSlides = () => layout.getState().view === 'stage' && order.getState() !== null;
  return {
    run(command) {
      if (layout.getState().embeddedIn !== 'deck') layout.setState({ embeddedIn: 'deck' });
      lessonPlayer.joinHostDeck({ hasSlides, handOver: send });
      if (command === 'next') lessonPlayer.next();
      else if (command === 'previous') lessonPlayer.back();
      else if (hasSlides()) {
        exercise.ui.setState({ mode: 'attempt' });
        lessonPlayer.goToSlide(command === 'first' ? 0 : Number.POSITIVE_INFINITY);
      }
    },
  };
}
