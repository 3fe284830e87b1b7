// Reads the files in `public`. The single-file build contains them, and every other build fetches
// them.

const getInlineElement = () => globalThis.document?.getElementById('bundled-files');

export const isSingleFile = (): boolean => Boolean(getInlineElement());

/**
 * Returns the id of this build if the page is served by a static host. Returns null on other
 * servers and in the single-file build.
 */
export const getHostedBuildId = (): string | null =>
  globalThis.document?.querySelector<HTMLMetaElement>('meta[name="paxoscope-build"]')?.content ??
  null;

let inlineFiles: ReadonlyMap<string, string> | undefined;

function readInlineFile(path: string): string {
  inlineFiles ??= new Map(Object.entries(JSON.parse(getInlineElement()?.textContent ?? '{}')));
  const text = inlineFiles.get(path);
  if (text === undefined) throw new Error(`${path}: is not there`);
  return text;
}

/**
 * Returns the URL of a bundled file. On a static host it includes the build's id, so that the
 * service worker answers with this build's version of the file even after an update.
 */
export function getFileUrl(path: string): string {
  const buildId = getHostedBuildId();
  return buildId ? `${path}?build=${buildId}` : path;
}

/** Reads a bundled file. Retries after network and server errors. */
export async function fetchText(path: string, tries = 2): Promise<string> {
  if (isSingleFile()) return readInlineFile(path);
  const answer = await fetch(getFileUrl(path)).catch((error: Error) => error);
  if (answer instanceof Response && answer.ok && !isPage(answer)) return answer.text();
  if (tries > 1 && !(answer instanceof Response && answer.status < 500))
    return fetchText(path, tries - 1);
  if (answer instanceof Response) throw new Error(`${path}: ${describeStatus(answer)}`);
  throw new Error('The server cannot be reached. Check your connection, and try again.');
}

const describeStatus = ({ status }: Response) =>
  status < 500 ? 'is not there' : `the server said ${status}`;

/**
 * Whether a response is an HTML page. Some servers answer a request for a missing file with the
 * app's own page.
 */
const isPage = ({ headers }: Response) => headers.get('content-type')?.startsWith('text/html');

/** Whether the page could be loaded now, from its server or its service worker. */
export async function isPageReachable(): Promise<boolean> {
  if (isSingleFile()) return true;
  const response = await fetch(location.origin + location.pathname, { cache: 'no-store' }).catch(
    () => null,
  );
  return response?.ok ?? false;
}
