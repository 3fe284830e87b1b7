// A host page can withhold features from its frames with the `sandbox` attribute. The browser then
// ignores the page's calls without an error, so the page has to find out and say so itself.

import type { Problem } from '#engine/session/state/state';

const describeMissing = (permission: string): string =>
  `The site that embeds Paxoscope has to add ${permission} to the frame’s sandbox attribute.`;

/**
 * Whether the page is subject to an iframe's `sandbox` attribute. It tries to set
 * `document.domain`, which no sandbox permission allows.
 */
function isSandboxed(): boolean {
  try {
    document.domain = location.hostname;
    return false;
  } catch {
    return true;
  }
}

/** Opens the print dialog. Returns the problem if the browser ignores the request. */
export function printPage(): Problem | null {
  let hasBegun = false;
  const noteBegin = (): void => {
    hasBegun = true;
  };
  addEventListener('beforeprint', noteBegin);
  print();
  removeEventListener('beforeprint', noteBegin);
  // Some browsers begin to print only later.
  if (hasBegun || !isSandboxed()) return null;
  return {
    title: 'The browser did not let this page print',
    reason: `This tab has inherited the limits of an embed. To print, copy its address into a new tab. ${describeMissing('allow-popups-to-escape-sandbox')}`,
  };
}

/** Opens an address in a new tab. Returns the problem if the browser refuses. */
export function openTab(url: string): Problem | null {
  // With `noopener`, the result would always be null.
  const tab = open(url, '_blank');
  if (tab) tab.opener = null;
  return tab
    ? null
    : {
        title: 'The browser blocked the new tab',
        reason: `Copy the link’s address instead. If pop-ups are allowed, the cause is the frame. ${describeMissing('allow-popups')}`,
      };
}

/**
 * Starts reporting an error whenever the user clicks a submit button that cannot work, because the
 * embedding iframe's `sandbox` attribute forbids forms.
 */
export function reportBlockedForms(report: (problem: Problem) => void): void {
  addEventListener('click', ({ target }) => {
    const button = target instanceof Element ? target.closest('button') : null;
    if (button?.form && button.type === 'submit' && !canSubmitForms())
      report({ title: 'This frame does not allow forms', reason: describeMissing('allow-forms') });
  });
}

function canSubmitForms(): boolean {
  let isSubmitted = false;
  const form = document.body.appendChild(document.createElement('form'));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    isSubmitted = true;
  });
  form.requestSubmit();
  form.remove();
  return isSubmitted;
}
