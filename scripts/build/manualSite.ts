import { globSync } from 'node:fs';
import type { Section } from '../../src/web/startup/manual/types.ts';
import type { ContentsEntry } from './manualLayout.ts';
import { type ManualPage, readManualPage } from './manualPage.ts';

/** All pages of the manual, and what is derived from them. */
export interface ManualSite {
  readonly pages: readonly ManualPage[];
  /** The pages other than the contents page, in the order in which that page lists them. */
  readonly contents: readonly ContentsEntry[];
  /** The names of the files in `docs` that the pages show or link to. */
  readonly pictures: readonly string[];
  /** What the search looks through. */
  readonly sections: readonly Section[];
}

/** Reads the manual. Throws if a link leads nowhere, or if the contents leave out a page. */
export function readManual(root: string): ManualSite {
  const index = readManualPage(root, 'docs/README.md');
  const others = globSync(['docs/*.md', 'CHANGELOG.md'], { cwd: root })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => file !== index.file)
    .sort()
    .map((file) => readManualPage(root, file));
  const contents = readContents(index);
  for (const { file, name } of others)
    if (!contents.some((entry) => entry.name === name))
      throw new Error(`${index.file} does not list ${file}.`);

  const pages = [index, ...others];
  const pictures = new Set<string>();
  for (const { file, name, body } of pages)
    for (const link of body.querySelectorAll('a, img')) {
      const href = link.getAttribute('href') ?? link.getAttribute('src') ?? '';
      if (href.includes('/')) continue;
      const [path = '', id] = href.split('#');
      const target = pages.find((page) => page.name === (path || name));
      if (!target) pictures.add(path);
      else if (id && !target.body.querySelector(`[id="${id}"]`))
        throw new Error(`${file} links to #${id} in ${target.file}, which has no such heading.`);
    }
  const sections = others.flatMap((page) => page.sections);
  return { pages, contents, pictures: [...pictures], sections };
}

/** Returns the first link to each page that stands under a heading of the contents page. */
function readContents({ body }: ManualPage): ContentsEntry[] {
  const entries: ContentsEntry[] = [];
  let group = '';
  for (const link of body.querySelectorAll('a')) {
    const name = link.getAttribute('href') ?? '';
    if (link.closest('h2')) group = link.innerHTML;
    else if (group && /^[\w-]+\.html$/.test(name) && !entries.some((one) => one.name === name))
      entries.push({ group, label: link.innerHTML, name });
  }
  return entries;
}
