import type { PageSession } from '../../../services/pageSession.ts';
import { createDeckNavigation, DECK_COMMANDS, type DeckReply } from './deckNavigation.ts';

/**
 * Connects the embedded app to the page that contains it, so that a slide deck there can step
 * through the embed with `postMessage`.
 */
export function connectToHost(page: PageSession): void {
  // Any site may embed the page, and a reply says nothing about the run or the user.
  const send = (reply: DeckReply) => parent.postMessage({ paxoscope: reply }, '*');
  const { run } = createDeckNavigation(page, send);

  addEventListener('message', ({ source, data }) => {
    const command = DECK_COMMANDS.find((one) => one === data?.paxoscope);
    if (source !== parent || !command) return;
    run(command);
    send('ready');
  });

  // In a deck, the clicker's keys also work in fields, in dialogs and in the sandbox.
  function onKeyDown(event: KeyboardEvent): void {
    if (page.layout.getState().embeddedIn !== 'deck') return;
    if (!/^Page(Down|Up)$/.test(event.key) || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    run(event.key === 'PageDown' ? 'next' : 'previous');
  }
  addEventListener('keydown', onKeyDown, { capture: true });

  send('ready');
}
