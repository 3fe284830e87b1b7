/*
 * Fits long text onto exported slides, which cannot scroll. Text that is too long first shrinks,
 * and then continues on additional slides. Line breaks are known only after the browser's layout,
 * so this works on copies of the rendered elements.
 */

import { shrinkToFit } from '../../../slides/FittedHeading.tsx';

const TEXT_BOX = ':scope > :is(.slide-heading, .presentation-text)';

/**
 * Makes the text of an exported slide fit, by shrinking it or continuing it on extra slides. It
 * runs again after a font has loaded. Returns a function that removes the elements that it added.
 */
export function continueLongText(sheet: HTMLElement | null): () => void {
  const original = sheet?.querySelector<HTMLElement>(TEXT_BOX);
  const added: Element[] = [];
  function restore(): void {
    for (const element of added.splice(0)) element.remove();
    original?.style.removeProperty('display');
  }
  function fitText(): void {
    restore();
    if (!original || shrinkToFit(original)) return;
    const copy = original.cloneNode(true) as HTMLElement;
    original.before(copy);
    original.style.display = 'none';
    added.push(copy);
    for (const item of copy.querySelectorAll<HTMLLIElement>('ol > li'))
      item.value = getItemNumber(item);
    for (let box = moveOverflow(copy); box; box = shrinkToFit(box) ? null : moveOverflow(box))
      added.push(box.parentElement as Element);
  }
  fitText();
  document.fonts?.addEventListener('loadingdone', fitText);
  return () => {
    document.fonts?.removeEventListener('loadingdone', fitText);
    restore();
  };
}

/** The number that an item of a numbered list shows. */
export function getItemNumber(item: HTMLLIElement): number {
  const list = item.parentElement as HTMLOListElement;
  return item.value || list.start + [...list.children].indexOf(item);
}

/**
 * Moves the lines that do not fit in a slide's text box to a new slide with the same heading.
 * Returns the new slide's text box, or null if nothing was moved.
 */
function moveOverflow(box: HTMLElement): HTMLElement | null {
  const overflow = findOverflow(box);
  if (!overflow) return null;
  const sheet = box.parentElement as HTMLElement;
  const [nextSheet, nextBox] = [sheet.cloneNode() as HTMLElement, box.cloneNode() as HTMLElement];
  nextBox.append(overflow.extractContents());
  const heading = box.querySelector('.text-slide > h2')?.cloneNode(true);
  if (heading) nextBox.firstElementChild?.prepend(heading);
  nextSheet.toggleAttribute('data-continued', true);
  nextSheet.append(nextBox);
  sheet.after(nextSheet);
  return nextBox;
}

/**
 * Returns the range of text that overflows the box, or null if there is nothing to move. The range
 * starts at the first character below the box's bottom edge, which is always at the start of a
 * line.
 */
function findOverflow(box: HTMLElement): Range | null {
  const { paddingBottom } = getComputedStyle(box);
  const limit = box.getBoundingClientRect().bottom - Number.parseFloat(paddingBottom);
  const texts = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
  const range = new Range();
  while (texts.nextNode()) {
    const text = texts.currentNode as Text;
    for (const { 0: character, index } of text.data.matchAll(/\S/gu)) {
      range.setStart(text, index);
      range.setEnd(text, index + character.length);
      if (range.getBoundingClientRect().bottom <= limit) continue;
      // An element that would be left empty moves whole.
      while (range.startOffset === 0 && range.startContainer !== box)
        range.setStartBefore(range.startContainer);
      range.setEnd(box, box.childNodes.length);
      return range.startOffset === 0 && range.startContainer === box ? null : range;
    }
  }
  return null;
}
