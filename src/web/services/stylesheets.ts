// Vite requests a part's stylesheet only once, even if that fails. A second import of the part then
// succeeds without its styles (vitejs/vite#3698), so the page keeps track of them itself.

const failedLinks = new WeakSet<EventTarget>();

const listStylesheets = (): HTMLLinkElement[] => [
  ...document.head.querySelectorAll<HTMLLinkElement>('link[rel="stylesheet"]'),
];

/** The addresses of the stylesheets that each import has requested, by the import's source text. */
const requestedByImport = new Map<string, readonly string[]>();

/** Chromium gives even a failed link a sheet, whose rules cannot be read. */
function hasRules({ sheet }: HTMLLinkElement): boolean {
  try {
    return Boolean(sheet?.cssRules.length);
  } catch {
    return false;
  }
}

/** Must be called before any part is downloaded. Rejects if the page's own stylesheet fails twice. */
export async function watchStylesheets(): Promise<void> {
  const noteFailure = ({ target }: Event): void => void (target && failedLinks.add(target));
  document.head.addEventListener('error', noteFailure, { capture: true });
  // The page's own stylesheets have arrived or failed before its script runs. Others come from browser extensions.
  const own = listStylesheets().filter(
    ({ href }) => new URL(href, location.href).host === location.host,
  );
  await Promise.all(own.filter((link) => !hasRules(link)).map((link) => whenLoaded(retry(link))));
}

/**
 * Runs a dynamic import, and requests all failed stylesheets again, since parts may share them.
 * Only one that this import has requested makes it fail.
 */
export async function importWithStylesheets<Module>(load: () => Promise<Module>): Promise<Module> {
  const earlier = listStylesheets();
  const loading = load();
  const added = listStylesheets().filter((link) => !earlier.includes(link));
  const own = requestedByImport.get(String(load)) ?? added.map(({ href }) => href);
  requestedByImport.set(String(load), own);
  const module = await loading;

  async function complete(link: HTMLLinkElement): Promise<void> {
    try {
      await whenLoaded(failedLinks.has(link) ? retry(link) : link);
    } catch (error) {
      if (own.includes(link.href)) throw error;
    }
  }
  const missing = listStylesheets().filter((link) => failedLinks.has(link) || !link.sheet);
  await Promise.all(missing.map(complete));
  return module;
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
