import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Element, Window } from 'happy-dom';
import highlighter from 'highlight.js/lib/common';
import { Marked } from 'marked';
import { gfmHeadingId } from 'marked-gfm-heading-id';
import type { Passage, Section } from '../../src/web/startup/manual/types.ts';
import { getPageName, toSiteLink } from './manualLinks.ts';

/** One Markdown file of the manual, converted to HTML. */
export interface ManualPage {
  /** The path of the Markdown file from the repository's root. */
  readonly file: string;
  /** The name of the HTML file. */
  readonly name: string;
  readonly title: string;
  /** The converted text, whose links lead to places in the site. */
  readonly body: Element;
  readonly sections: readonly Section[];
}

highlighter.registerAliases('jsonl', { languageName: 'json' });
const markdown = new Marked(gfmHeadingId());
const { document } = new Window();

/** Reads one Markdown file of the manual. Throws if it links to a file that does not exist. */
export function readManualPage(root: string, file: string): ManualPage {
  const body = document.createElement('div');
  body.innerHTML = markdown.parse(readFileSync(join(root, file), 'utf8'), { async: false });
  const name = getPageName(file);
  const title = body.querySelector('h1')?.textContent ?? name;
  const sections = divideIntoSections(body, name, title);

  for (const link of body.querySelectorAll('a')) {
    const text = getText(link);
    const href = toSiteLink(root, { file, href: link.getAttribute('href') ?? '', text });
    if (href === null) link.replaceWith(...link.childNodes);
    else link.setAttribute('href', href);
    // An example opens beside the manual, so that the reader can follow the text's steps in it.
    if (href?.startsWith('../#')) link.setAttribute('target', '_blank');
  }
  for (const image of body.querySelectorAll('img')) {
    const href = image.getAttribute('src') ?? '';
    const source = toSiteLink(root, { file, href, text: '' });
    if (source === null) throw new Error(`${file} shows ${href}, which is not in docs.`);
    image.setAttribute('src', source);
  }
  for (const heading of body.querySelectorAll('h2, h3, h4'))
    heading.innerHTML = `<a href="#${heading.id}">${heading.innerHTML}</a>`;
  for (const code of body.querySelectorAll('pre > code'))
    (code.parentElement as Element).outerHTML = renderListing(code);
  for (const code of body.querySelectorAll('code')) code.setAttribute('translate', 'no');
  for (const table of body.querySelectorAll('table')) table.outerHTML = renderTable(table);
  return { file, name, title, body, sections };
}

/** Returns a table in a box that scrolls if it is too wide, and so can take the keyboard's focus. */
function renderTable(table: Element): string {
  const labels = Array.from(table.querySelectorAll('th'), getText);
  // A phone has no room for more than two columns, so it shows a row as a list of labelled cells.
  if (labels.length > 2) {
    table.className = 'wide';
    for (const [i, cell] of Array.from(table.querySelectorAll('td')).entries())
      cell.setAttribute('data-label', labels[i % labels.length] ?? '');
  }
  return `<div class="scrolls" tabindex="0">${table.outerHTML}</div>`;
}

/** Returns a block of code with its syntax highlighted, under a bar with its language and a button. */
function renderListing({ className, textContent }: Element): string {
  const language = className.replace('language-', '') || 'text';
  const { value } = highlighter.highlight(textContent, { language });
  return `<div class="listing">
<div>${language} <button type="button" class="button button-plain button-small">Copy</button></div>
<pre class="scrolls" tabindex="0"><code>${value}</code></pre>
</div>`;
}

export const getText = ({ textContent }: Element): string =>
  textContent.replace(/\s+/g, ' ').trim();

/**
 * Returns the text under each heading, for the search. It gives each row of a table an id, so that
 * a result can lead to the row, which may be far below its heading.
 */
function divideIntoSections(body: Element, name: string, page: string): Section[] {
  const sections: (Section & { passages: Passage[] })[] = [];
  let rows = 0;
  for (const block of body.querySelectorAll('h1, h2, h3, h4, p, li, pre, tbody > tr')) {
    const passages = sections.at(-1)?.passages;
    if (block.matches('h1, h2, h3, h4')) {
      const href = block.matches('h1') ? name : `${name}#${block.id}`;
      sections.push({ href, page, heading: getText(block), passages: [] });
    } else if (block.matches('tr')) {
      block.id = `tableRow${++rows}`;
      const [label = '', ...others] = Array.from(block.children, getText).filter(Boolean);
      passages?.push({ text: [label, ...others].join(' · '), label, href: `${name}#${block.id}` });
    } else if (!block.parentElement?.closest('li')) passages?.push({ text: getText(block) });
  }
  return sections;
}
