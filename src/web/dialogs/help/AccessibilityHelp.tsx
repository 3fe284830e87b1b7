import type { ReactElement } from 'react';

/**
 * The collapsible section of *Help* that explains how to use the app with a keyboard, a screen
 * reader or zoom.
 */
export function AccessibilityHelp(): ReactElement {
  return (
    <details className="glossary">
      <summary>Keyboard, screen reader and zoom</summary>
      <ul>
        <li>
          <b>Keyboard.</b> Press Tab at the start of the page for links that skip to the controls,
          the picture and playback. In a picture, ↑ and ↓ choose a message, and Enter acts on it.
        </li>
        <li>
          <b>Screen reader.</b> Captions, questions and verdicts are spoken as they appear. Playing
          does not wait for speech, so switch off <i>Play after sending</i> and go phase by phase. A
          question’s choices follow it, under the heading <i>Choices</i>. A timeline reads in the
          order of time, with a heading for each round or column. Only Orca with Chromium has been
          tried.
        </li>
        <li>
          <b>Zoom.</b> Enlarge the page with the browser’s zoom, since it ignores the default font
          size. In a very small window the whole page scrolls, also with ↑ and ↓.
        </li>
        <li>
          <b>Known exceptions.</b> Wide text spacing can make a diagram’s labels overlap.
        </li>
      </ul>
    </details>
  );
}
