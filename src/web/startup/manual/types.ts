// The data that the build writes for the manual's script and for the service worker.

/** A heading of the manual, with the text up to the next heading. */
export interface Section {
  readonly href: string;
  /** The title of the page. */
  readonly page: string;
  readonly heading: string;
  readonly passages: readonly Passage[];
}

/** A paragraph, a list item, a listing or a table's row. */
export interface Passage {
  readonly text: string;
  /** The first cell of a row, which names what the row explains, such as a flag or a message. */
  readonly label?: string;
  /** The address of a row. */
  readonly href?: string;
}

/** The whole manual, as the service worker stores it. URLs are relative to the manual's folder. */
export interface ManualArchive {
  /** The contents of the text files, by URL. */
  readonly texts: Readonly<Record<string, string>>;
  readonly pictures: readonly string[];
}
