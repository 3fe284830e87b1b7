import { createContext, type ReactNode, useContext } from 'react';
import { createPortal } from 'react-dom';

/**
 * The element in the page's header into which the current screen renders its tools. It is null when
 * the app is embedded in another page.
 */
export const HeaderToolsContext = createContext<HTMLElement | null>(null);

/**
 * Renders a screen's tools into the page's header. It uses a portal, because the header's code is
 * downloaded before the screen's code.
 */
export function HeaderTools({ children }: { readonly children: ReactNode }): ReactNode {
  const element = useContext(HeaderToolsContext);
  return element && createPortal(children, element);
}
