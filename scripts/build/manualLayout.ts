import { ArrowLeft, ArrowRight, Menu, Search, X } from 'lucide-react';
import { type ComponentType, createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { POLICY } from '../../bin/securityHeaders.mjs';
import manifest from '../../package.json' with { type: 'json' };
import { Logo } from '../../src/web/design-system/Logo.tsx';
import type { ManualPage } from './manualPage.ts';

/** A link of the contents page to another page. */
export interface ContentsEntry {
  /** The heading under which the page is listed, as HTML. */
  readonly group: string;
  /** The link's text, as HTML. */
  readonly label: string;
  /** The name of the page's HTML file. */
  readonly name: string;
}

const FIRST_ENTRY: ContentsEntry = { group: '', label: 'Contents', name: 'index.html' };

const OPEN_APP = '<a class="button open-app" href="../">Open Paxoscope</a>';

const draw = (icon: ComponentType): string => renderToStaticMarkup(createElement(icon));

/**
 * Returns a whole HTML page: the page's text, with the header, the navigation and the search.
 * Their ids each have a capital letter, which the id of a heading never has.
 * @param revision changes whenever the manual does, so that no cache mixes the files of two builds
 */
export function renderManualPage(
  page: ManualPage,
  contents: readonly ContentsEntry[],
  revision: string,
): string {
  const entries = [FIRST_ENTRY, ...contents];
  const position = entries.findIndex(({ name }) => name === page.name);
  const outline = renderOutline(page);
  const foldedOutline = outline && `<details><summary>On this page</summary>${outline}</details>`;
  return `<!doctype html>
<html lang="en" data-revision="${revision}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<meta name="darkreader-lock">
<title>${page.title} · Paxoscope</title>
<link rel="icon" type="image/svg+xml" href="../favicon.svg">
<script src="manual.js?v=${revision}"></script>
<link rel="stylesheet" href="manual.css?v=${revision}">
</head>
<body>
<header class="frame">
<a class="button skip" href="#mainText">Skip to the text</a>
<button type="button" class="button button-plain button-icon" popovertarget="pageList" aria-label="Pages">${draw(Menu)}</button>
<a class="name" href="index.html">${draw(Logo)} <span><b translate="no">Paxoscope</b> Manual</span></a>
<button type="button" id="openSearch" aria-haspopup="dialog" aria-keyshortcuts="Control+K Meta+K">${draw(Search)} <span>Search the manual</span></button>
${OPEN_APP}
</header>
<nav id="pageList" class="frame" aria-label="Pages" popover>
${OPEN_APP}
${renderSidebar(entries, page)}
<p>Paxoscope ${manifest.version}</p>
</nav>
<div class="sheet">
<main id="mainText">
${page.body.innerHTML.replace('</h1>', () => `</h1>${foldedOutline}`)}
<nav class="neighbours" aria-label="Previous and next page">
${renderNeighbour(entries[position - 1], 'prev', `${draw(ArrowLeft)} Previous`)}
${renderNeighbour(entries[position + 1], 'next', `Next ${draw(ArrowRight)}`)}
</nav>
</main>
${outline && `<nav id="pageOutline" aria-label="On this page"><p>On this page</p>${outline}</nav>`}
</div>
<dialog id="searchDialog" class="frame" aria-label="Search the manual">
<div class="search-bar">
${draw(Search)}
<input role="combobox" aria-label="Search the manual" aria-controls="searchResults" aria-expanded="false" placeholder="Type a topic, or paste an error message" autocomplete="off" spellcheck="false" enterkeyhint="go">
<button type="button" class="button button-plain button-icon" aria-label="Close">${draw(X)}</button>
</div>
<p role="status"></p>
<div id="searchResults" role="listbox" aria-label="Results" tabindex="0" hidden></div>
</dialog>
<p id="noticeText" role="status"></p>
</body>
</html>
`;
}

function renderSidebar(entries: readonly ContentsEntry[], page: ManualPage): string {
  const renderItem = ({ name, label }: ContentsEntry): string =>
    `<li><a href="${name}"${name === page.name ? ' aria-current="page"' : ''}>${label}</a></li>`;
  return Array.from(new Set(entries.map(({ group }) => group)), (title, i) => {
    const items = entries.filter(({ group }) => group === title).map(renderItem);
    const list = `<ul${title && ` aria-labelledby="pageGroup${i}"`}>${items.join('')}</ul>`;
    return title ? `<p id="pageGroup${i}">${title}</p>${list}` : list;
  }).join('\n');
}

/** Returns the list of a page's headings, or '' if it has none below its title. */
function renderOutline({ body }: ManualPage): string {
  const items = Array.from(
    body.querySelectorAll('h2, h3'),
    ({ localName, innerHTML }) => `<li class="${localName}">${innerHTML}</li>`,
  );
  return items.length > 0 ? `<ul>${items.join('')}</ul>` : '';
}

const renderNeighbour = (entry: ContentsEntry | undefined, rel: string, hint: string): string =>
  entry ? `<a rel="${rel}" href="${entry.name}"><small>${hint}</small> ${entry.label}</a>` : '';
