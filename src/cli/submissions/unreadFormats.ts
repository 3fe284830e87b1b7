interface Format {
  readonly name: string;
  readonly extensions: RegExp;
  /**
   * Recognizes the format by its magic number. It is matched against the first bytes of the file,
   * read as Latin-1.
   */
  readonly signature?: RegExp;
  /**
   * For a format that is a zip file inside, this matches the name of a top-level entry that
   * identifies the format.
   */
  readonly zipEntry?: RegExp;
  readonly advice?: string;
}

const FORMATS: readonly Format[] = [
  { name: 'a Word document', extensions: /\.doc[xm]?$/i, zipEntry: /^word$/ },
  {
    name: 'a spreadsheet',
    extensions: /\.(xls[xmb]?|ods|numbers)$/i,
    zipEntry: /^xl$/,
    advice: 'save it as CSV',
  },
  { name: 'a presentation', extensions: /\.(pptx?|odp)$/i, zipEntry: /^ppt$/ },
  { name: 'an OpenDocument text', extensions: /\.odt$/i, zipEntry: /^content\.xml$/ },
  { name: 'a Pages document', extensions: /\.pages$/i },
  { name: 'an RTF document', extensions: /\.rtf$/i, signature: /^\{\\rtf/ },
  { name: 'a PDF document', extensions: /\.pdf$/i, signature: /^%PDF-/ },
  { name: 'an Outlook message', extensions: /\.msg$/i, advice: 'save it as an .eml file' },
  {
    name: 'an image',
    extensions: /\.(png|jpe?g|gif|heic|webp|bmp|tiff?)$/i,
    signature: /^(\x89PNG|\xff\xd8\xff|GIF8[79]a)/,
    advice: 'ask for the link or the recording',
  },
  {
    name: 'an archive other than zip',
    extensions: /\.(tar|t?gz|bz2|xz|7z|rar)$/i,
    advice: 'unpack it first',
  },
];

const describe = (format: Format | undefined): string | undefined =>
  format &&
  `this is ${format.name}, which is not read: ${format.advice ?? 'save it as plain text'}`;

/**
 * Returns the error message for a file in a format that the grader cannot read, such as PDF or
 * Word. Returns undefined for any other file.
 */
export function describeUnreadFormat(name: string, bytes?: Buffer): string | undefined {
  const head = bytes?.toString('latin1', 0, 8) ?? '';
  return describe(
    FORMATS.find(({ signature }) => signature?.test(head)) ??
      FORMATS.find(({ extensions }) => extensions.test(name)),
  );
}

/**
 * Recognizes an office document that has lost its extension from the top-level names in its zip
 * file, and returns the error message for that unsupported format. Returns undefined for any other
 * zip file.
 */
export function describeOfficeZip(names: readonly string[]): string | undefined {
  if (!names.includes('[Content_Types].xml') && !names.includes('mimetype')) return undefined;
  return describe(FORMATS.find(({ zipEntry }) => names.some((name) => zipEntry?.test(name))));
}
