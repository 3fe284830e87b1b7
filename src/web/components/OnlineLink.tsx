import { type ComponentProps, type ReactNode, useEffect, useState } from 'react';

/**
 * A link to a file of this site that the app's offline copy leaves out. While the file can be
 * neither downloaded nor found in the browser, the link is text that says so.
 */
export function OnlineLink(props: ComponentProps<'a'> & { readonly href: string }): ReactNode {
  const [file = ''] = props.href.split('#');
  const [isAvailable, setAvailable] = useState(true);
  useEffect(() => {
    const check = (): void => void checkAvailability(file).then(setAvailable);
    const listeners = new AbortController();
    for (const type of ['online', 'offline']) addEventListener(type, check, listeners);
    check();
    return () => listeners.abort();
  }, [file]);
  if (isAvailable) return <a {...props} />;
  return <span className={props.className}>{props.children} (needs a connection)</span>;
}

/**
 * Whether the site's server answers, or the file is stored. The server is asked because
 * `navigator.onLine` is true on any network, and false although a local server would answer.
 */
function checkAvailability(file: string): Promise<boolean> {
  // The service worker leaves a HEAD request to the network. Without HTTPS, `caches` is undefined.
  return fetch('./', { method: 'HEAD', cache: 'no-store' })
    .catch(() => caches.match(file))
    .then(Boolean, () => false);
}
