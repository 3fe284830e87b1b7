/** The page as a link first shows it, rendered at build time. */
export interface FirstPicture {
  readonly html: string;
  readonly title: string;
  /** The files of `public` that the page reads before it shows this. */
  readonly files: readonly string[];
}

/** The downloads of a screen, and the links that have a picture of it. */
export interface PicturedScreen {
  readonly links: readonly string[];
  readonly scripts: readonly string[];
  /** In the order in which they apply, from the page's own stylesheet on. */
  readonly styles: readonly string[];
}
