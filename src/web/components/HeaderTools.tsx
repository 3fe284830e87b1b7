import { createContext, type ReactNode, useContext } from 'react';
import { createPortal } from 'react-dom';

/** The element of the page's header that holds the current screen's tools. An embed has none. */
export const HeaderToolsContext = createContext<HTMLElement | null>(null);

/** Shows a screen's tools in the page's header, which is downloaded before that screen. */
export function HeaderTools({ children }: { readonly children: ReactNode }): ReactNode {
  const element = useContext(HeaderToolsContext);
  return element && createPortal(children, element);
}
