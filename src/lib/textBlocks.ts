/** A paragraph or a list. */
export interface TextBlock {
  readonly kind: 'paragraph' | 'bullets' | 'numbers';
  /** The lines of a paragraph or the items of a list. */
  readonly items: readonly string[];
  /** The number of a numbered list's first item. */
  readonly start?: number;
}

const LIST_MARKER = /^\s*(?:[-*]|(\d{1,4})[.)])\s+/;

/**
 * Splits Markdown into paragraphs and flat lists. A blank line ends a block, and a line without a
 * marker continues the paragraph or item above it.
 */
export function parseTextBlocks(text: string): readonly TextBlock[] {
  const blocks: (TextBlock & { items: string[] })[] = [];
  let isOpen = false;
  for (const line of text.split(/\r\n?|\n/)) {
    const [marker = '', number] = LIST_MARKER.exec(line) ?? [];
    const content = line.slice(marker.length).trim();
    const kind = marker === '' ? 'paragraph' : number ? 'numbers' : 'bullets';
    const last = isOpen ? blocks.at(-1) : undefined;
    isOpen = content !== '';
    if (!isOpen) continue;
    if (last?.kind === kind) last.items.push(content);
    else if (last && kind === 'paragraph') last.items.push(`${last.items.pop()} ${content}`);
    else blocks.push({ kind, items: [content], ...(number && { start: Number(number) }) });
  }
  return blocks;
}

export interface TextSections {
  /** The text before the first subheading. */
  readonly opening: string;
  readonly sections: readonly { readonly heading: string; readonly text: string }[];
}

/**
 * Splits Markdown into its opening text and its sections. Each section begins at a line that starts
 * with "## ".
 */
export function splitAtSubheadings(text: string): TextSections {
  const [opening = '', ...parts] = text.split(/^## (.+)$/m);
  const sections = parts.flatMap((heading, i) =>
    i % 2 === 0 ? [{ heading, text: parts[i + 1] ?? '' }] : [],
  );
  return { opening, sections };
}
