// Vite requests a part's stylesheet only once, even if that fails. A second import of the part then
// succeeds without its styles (vitejs/vite#3698), so the page keeps track of them itself.

const failedLinks = new WeakSet<EventTarget>();

const listStylesheets = (): HTMLLinkElement[] => [
  ...document.head.querySelectorAll<HTMLLinkElement>('link[rel="stylesheet"]'),
];

/** Must be called before any part is downloaded. */
export function watchStylesheets(): void {
  // The page's own stylesheets have arrived or failed before its script runs.
  for (const link of listStylesheets()) if (!link.sheet) failedLinks.add(link);
  const noteFailure = ({ target }: Event): void => void (target && failedLinks.add(target));
  document.head.addEventListener('error', noteFailure, { capture: true });
}

/** Requests the stylesheets that have failed again, and waits until every one has arrived. */
export async function completeStylesheets(): Promise<void> {
  const missing = listStylesheets().filter((link) => failedLinks.has(link) || !link.sheet);
  await Promise.all(missing.map((link) => whenLoaded(failedLinks.has(link) ? retry(link) : link)));
}

/** The new link takes the old one's place, and so keeps the order of the styles. */
function retry(link: HTMLLinkElement): HTMLLinkElement {
  const copy = link.cloneNode() as HTMLLinkElement;
  link.replaceWith(copy);
  return copy;
}

function whenLoaded(link: HTMLLinkElement): Promise<unknown> {
  return new Promise((resolve, reject) => {
    link.addEventListener('load', resolve);
    link.addEventListener('error', () => reject(new Error(`${link.href} could not be loaded`)));
  });
}
