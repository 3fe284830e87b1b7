/**
 * Records the scroll position and the focused link of the prerendered page on its host element, so
 * that `takeOver` can restore them in the real page.
 */
export function keepPlaceIn(picture: ShadowRoot): void {
  const { dataset } = picture.host as HTMLElement;
  const main = picture.querySelector('main');
  main?.addEventListener('scroll', () => {
    dataset.scrollTop = String(main.scrollTop);
  });
  picture.addEventListener('focusin', ({ target }) => {
    dataset.focus = String(listLinks(picture).indexOf(target as HTMLAnchorElement));
  });
}

/**
 * Calls `render` to replace the prerendered page, if there is one, with the real app. The scroll
 * position and the focused link are preserved.
 */
export function takeOver(element: HTMLElement, render: () => void): void {
  const host = element.querySelector<HTMLElement>('.first-picture');
  const hasFocus = host === document.activeElement;
  render();
  const { scrollTop, focus } = host?.dataset ?? {};
  if (hasFocus) listLinks(element)[Number(focus)]?.focus({ preventScroll: true });
  if (scrollTop) element.querySelector('main')?.scrollTo({ top: Number(scrollTop) });
}

const listLinks = (parent: ParentNode): HTMLAnchorElement[] => [...parent.querySelectorAll('a')];
