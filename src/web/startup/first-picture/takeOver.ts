/** Notes on a picture's host how far the reader has scrolled, and which link has the focus. */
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

/** Keeps the reader's place while `render` replaces the first picture, if there is one. */
export function takeOver(element: HTMLElement, render: () => void): void {
  const host = element.querySelector<HTMLElement>('.first-picture');
  const hasFocus = host === document.activeElement;
  render();
  const { scrollTop, focus } = host?.dataset ?? {};
  if (hasFocus) listLinks(element)[Number(focus)]?.focus({ preventScroll: true });
  if (scrollTop) element.querySelector('main')?.scrollTo({ top: Number(scrollTop) });
}

const listLinks = (parent: ParentNode): HTMLAnchorElement[] => [...parent.querySelectorAll('a')];
