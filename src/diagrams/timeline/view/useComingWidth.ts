import { type RefObject, useLayoutEffect, useState } from 'react';

/**
 * The width that the timeline will have after this render, in px. When the log's edge moves, a
 * measurement comes one render late, and arrows would slide in from a layout that nobody has seen.
 * @param allotted what the log leaves of the picture, including any margins
 */
export function useComingWidth(
  element: RefObject<HTMLElement | null>,
  measured: number,
  allotted: number | undefined,
): number {
  const [margins, setMargins] = useState<number | null>(null);
  useLayoutEffect(() => {
    const isBesideLog = allotted !== undefined && measured > 0;
    setMargins(isBesideLog && element.current ? allotted - element.current.offsetWidth : null);
  }, [element, measured, allotted]);
  return allotted === undefined || margins === null ? measured : allotted - margins;
}
