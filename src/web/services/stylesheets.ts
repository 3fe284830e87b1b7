// Vite requests the stylesheet of a lazily loaded module only once, even if that request fails. A
// second import of the module then succeeds without its styles (vitejs/vite#3698), so the page
// tracks failed stylesheets itself.

const failedLinks = new WeakSet<EventTarget>();

const listStylesheets = (): HTMLLinkElement[] => [
  ...document.head.querySelectorAll<HTMLLinkElement>('link[rel="stylesheet"]'),
];

/**
 * The URLs of the stylesheets that each dynamic import has requested, keyed by the source text of
 * the function that performs the import.
 */
const requestedByImport = new Map<string, readonly string[]>();

/**
 * Whether a stylesheet has really loaded. Checking `sheet` is not enough, because Chromium gives
 * even a failed link a sheet, whose rules cannot be read.
 */
function hasRules({ sheet }: HTMLLinkElement): boolean {
  try {
    return Boolean(sheet?.cssRules.length);
  } catch {
    return false;
  }
}

/**
 * Starts tracking stylesheets that fail to load, and retries the page's own stylesheets if they
 * have failed. It must be called before any code is loaded lazily. The promise rejects if a retry
 * fails too.
 */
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
 * Runs a dynamic import and waits for its stylesheets. Every stylesheet that failed earlier is
 * requested again, because modules may share them. The promise rejects only if a stylesheet of this
 * import fails.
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

/**
 * Requests a stylesheet again by replacing its `<link>` with a copy, and returns the copy.
 * Replacing it in place keeps the order of the styles.
 */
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
