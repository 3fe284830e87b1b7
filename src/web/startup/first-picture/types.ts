/** The page as a link first shows it, rendered at build time. */
export interface FirstPicture {
  readonly html: string;
  /** A lesson in the reading layout. */
  readonly readingHtml?: string;
  readonly title: string;
  /** The files of `public` that the page reads before it shows this. */
  readonly files: readonly string[];
}

/** The downloads of a screen, and the links that have a picture of it. */
export interface PicturedScreen {
  /** Each link, and the file that holds its `FirstPicture`. */
  readonly pictureUrls: readonly (readonly [link: string, url: string])[];
  readonly scripts: readonly string[];
  /** In the order in which they apply, from the page's own stylesheet on. */
  readonly styles: readonly string[];
}
