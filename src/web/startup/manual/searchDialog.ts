import { createSearch, type SearchHit } from './searchIndex.ts';

const KEY_OFFSETS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

/**
 * Makes the manual's search dialog work. Its button and Ctrl+K open it, and so does the address
 * `#search=QUERY`, which the app's *Search* links to.
 * @param indexUrl the file with the manual's sections, which is downloaded when the dialog first opens
 */
export function startSearchDialog(indexUrl: string): void {
  const dialog = document.getElementById('searchDialog') as HTMLDialogElement;
  const list = document.getElementById('searchResults') as HTMLElement;
  const field = dialog.querySelector('input') as HTMLInputElement;
  const status = dialog.querySelector('[role="status"]') as HTMLElement;
  let loading: Promise<ReturnType<typeof createSearch> | null> | undefined;
  let selected = 0;

  function open(): void {
    dialog.showModal();
    field.select();
    void showResults();
  }

  function openFromAddress(): void {
    const query = new URLSearchParams(location.hash.slice(1)).get('search');
    if (query === null) return;
    field.value = query;
    open();
  }

  async function showResults(): Promise<void> {
    if (!loading) status.textContent = 'Loading…';
    loading ??= fetch(indexUrl)
      .then(async (response) => createSearch(await response.json()))
      .catch(() => null);
    const search = await loading;
    if (!search) {
      loading = undefined;
      status.textContent =
        'The search could not be downloaded. Check your connection, and try again.';
      return;
    }
    const query = field.value.trim();
    const hits = search(query);
    list.replaceChildren(...hits.map(createOption));
    list.hidden = hits.length === 0;
    field.setAttribute('aria-expanded', String(!list.hidden));
    status.textContent = query && formatCount(hits.length);
    select(0);
  }

  function select(index: number): void {
    const options = [...list.children];
    selected = Math.max(0, Math.min(options.length - 1, index));
    for (const [i, option] of options.entries())
      option.setAttribute('aria-selected', String(i === selected));
    field.setAttribute('aria-activedescendant', options[selected]?.id ?? '');
    options[selected]?.scrollIntoView({ block: 'nearest' });
  }

  document.getElementById('openSearch')?.addEventListener('click', open);
  addEventListener('keydown', (event) => {
    if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    open();
  });
  field.addEventListener('input', () => void showResults());
  dialog.addEventListener('keydown', (event) => {
    if (event.isComposing || event.target instanceof HTMLButtonElement) return;
    const offset = KEY_OFFSETS[event.key];
    if (offset) select(selected + offset);
    else if (event.key === 'Enter')
      void (loading ?? showResults()).then(() => list.querySelectorAll('a')[selected]?.click());
    else return;
    event.preventDefault();
  });
  dialog.addEventListener('click', ({ target }) => {
    // A click on the backdrop has the dialog as its target.
    if (target === dialog || (target as Element).closest('a, button')) dialog.close();
  });
  addEventListener('hashchange', openFromAddress);
  openFromAddress();
}

function formatCount(count: number): string {
  if (count === 0) return 'Nothing matches. Try other words.';
  return count === 1 ? '1 result' : `${count} results`;
}

function createOption({ section, href, excerpt }: SearchHit, index: number): HTMLElement {
  const { page, heading } = section;
  const option = createElement(
    'a',
    createElement('b', heading),
    ' ',
    createElement('small', page === heading ? '' : page),
    ' ',
    createElement(
      'span',
      ...excerpt.map((text, i) => (i % 2 ? createElement('mark', text) : text)),
    ),
  );
  option.setAttribute('role', 'option');
  return Object.assign(option, { id: `searchResult${index}`, href, tabIndex: -1 });
}

function createElement(tag: string, ...children: (Node | string)[]): HTMLElement {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}
