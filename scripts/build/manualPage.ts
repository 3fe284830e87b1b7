import { Marked, Renderer } from 'marked';
import { gfmHeadingId } from 'marked-gfm-heading-id';
import { POLICY } from '../../bin/securityHeaders.mjs';

/** Returns the name of the HTML file that the build makes from a Markdown file of the manual. */
export const getPageName = (file: string): string =>
  file === 'README.md' ? 'index.html' : file.toLowerCase().replace(/\.md$/, '.html');

/**
 * Returns where a link of the manual leads in the built site. Returns null for a file that exists
 * only in the repository, such as a page for developers.
 */
function toSiteLink(href: string): string | null {
  if (/^(https?:|#)/.test(href)) return href;
  if (href.startsWith('../public/')) return href.replace('public/', '');
  const [, file, anchor = ''] =
    /^(?:docs\/|\.\.\/(?=CHANGELOG))?([\w-]+\.md)(#.*)?$/.exec(href) ?? [];
  return file ? getPageName(file) + anchor : null;
}

/** A wide table or listing scrolls by itself, so it must be able to take the keyboard's focus. */
const toScrollable = (html: string): string => `<div class="scrolls" tabindex="0">${html}</div>`;

const markdown = new Marked(gfmHeadingId(), {
  renderer: {
    link(token) {
      const href = toSiteLink(token.href);
      if (href === null) return this.parser.parseInline(token.tokens);
      return Renderer.prototype.link.call(this, { ...token, href });
    },
    table(token) {
      return toScrollable(Renderer.prototype.table.call(this, token));
    },
    code(token) {
      return toScrollable(Renderer.prototype.code.call(this, token));
    },
  },
});

/** Converts one Markdown page of the manual into a whole HTML page. */
export function renderManualPage(text: string): string {
  const body = markdown.parse(text, { async: false });
  const [, title] = /<h1[^>]*>(.*?)<\/h1>/.exec(body) ?? [];
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<meta name="darkreader-lock">
<title>${title} · Paxoscope</title>
<link rel="icon" type="image/svg+xml" href="../favicon.svg">
<script src="manual.js"></script>
<link rel="stylesheet" href="manual.css">
</head>
<body>
<header><nav><a href="../">Paxoscope</a> <a href="index.html">Contents of the manual</a></nav></header>
<main>
${body}</main>
</body>
</html>
`;
}
