import PostalMime from 'postal-mime';
import { findRunLinks } from '#engine/scenario/exercise/findRunLinks';
import { createDecoder, decodeText, isUnmarkedUtf16, UNMARKED_UTF16 } from '#lib/decodeText';
import { checkSize, type Entry, type FileEntry, RefusedFile } from './entries.ts';
import { describeOfficeZip, describeUnreadFormat } from './unreadFormats.ts';
import { isZip, listZip } from './zip.ts';

export type Content =
  /** A folder or a zip file. */
  | { readonly kind: 'folder'; readonly entries: readonly Entry[] }
  | {
      readonly kind: 'mail';
      readonly bodies: readonly string[];
      readonly entries: readonly Entry[];
    }
  | {
      readonly kind: 'text';
      readonly text: string;
      /**
       * The decoding error if non-ASCII characters were lost while decoding the file, or null. The
       * loss cannot damage a link, but it garbles a student's name.
       */
      readonly encodingError: string | null;
    }
  | { readonly kind: 'unread'; readonly reason: string };

const MAX_MAIL_DEPTH = 3;

const unread = (reason: string): Content => ({ kind: 'unread', reason });

/**
 * Reads a submitted file or folder and classifies its content. A failure is returned as `unread`
 * content and never thrown, so that one student's file cannot abort the grading.
 */
export async function openEntry(entry: Entry): Promise<Content> {
  try {
    return 'list' in entry ? toFolder(entry.list(), 'folder') : await openFile(entry);
  } catch (error) {
    if (error instanceof RefusedFile)
      return unread(describeUnreadFormat(entry.name) ?? error.message);
    return unread(`cannot be read: ${(error as Error).message}`);
  }
}

const toFolder = (entries: readonly Entry[], noun: string): Content =>
  entries.length > 0 ? { kind: 'folder', entries } : unread(`the ${noun} is empty`);

async function openFile(file: FileEntry): Promise<Content> {
  const bytes = withoutUtf8Mark(await file.read());
  const otherFormat = describeUnreadFormat(file.name, bytes);
  if (isZip(bytes)) {
    if (otherFormat) return unread(otherFormat);
    const entries = await listZip(file, bytes);
    const office = describeOfficeZip(entries.map(({ name }) => name));
    return office ? unread(office) : toFolder(entries, 'zip file');
  }
  checkSize(bytes.length);
  const decoded = decodeText(bytes);
  const text = decoded.ok ? decoded.text : createDecoder(bytes).decode(bytes);
  const encodingError = decoded.ok ? null : decoded.reason;
  if (!otherFormat && isUnmarkedUtf16(text)) return unread(UNMARKED_UTF16);
  if (otherFormat || text.includes('\0')) {
    // Some of these formats store a link as plain text, and a text file may have the wrong
    // extension.
    const hasRun = /^\s*\{\s*"/.test(text) || findRunLinks(text, 1).intact.length > 0;
    if (!hasRun) return unread(otherFormat ?? 'this is not text, a zip file or a mail');
  }
  if ((text.match(/^From \S+ +\w{3} \w{3} +\d/gm)?.length ?? 0) > 1)
    return unread('this is a mailbox, which is not read: save each mail as an .eml file');
  if (isMail(text.trimStart())) return openMail(file, text.trimStart(), bytes);
  // A recording with a garbled value would replay as another run.
  if (encodingError && /^\s*\{\s*"/.test(text)) return unread(encodingError);
  return { kind: 'text', text, encodingError };
}

const withoutUtf8Mark = (bytes: Buffer): Buffer =>
  bytes.subarray(bytes.toString('hex', 0, 3) === 'efbbbf' ? 3 : 0);

function isMail(text: string): boolean {
  const [header = ''] = text.split(/\r?\n\r?\n/, 1);
  return /^([\w-]+:|From )/.test(header) && /^Content-(Type|Transfer-Encoding):/im.test(header);
}

async function openMail(file: FileEntry, source: string, bytes: Buffer): Promise<Content> {
  if (file.depth >= MAX_MAIL_DEPTH) throw new RefusedFile('this mail is nested too deeply');
  // A mail declares its own encodings, unless an editor changed the encoding, line ends or first line.
  const isAsSent = /^[\w-]{2}[^\n]*\n/.test(bytes.toString('latin1', 0, 1000));
  const mail = await PostalMime.parse(isAsSent ? bytes : source);
  const entries = mail.attachments
    // These are the pictures in a signature.
    .filter(({ related, mimeType }) => !(related && mimeType.startsWith('image/')))
    .map(({ filename, content }, index): FileEntry => {
      const name = filename ?? `attachment ${index + 1}`;
      const read = (): Buffer => Buffer.from(content as ArrayBuffer);
      return { path: `${file.path}/${name}`, name, depth: file.depth + 1, read };
    });
  return { kind: 'mail', bodies: [mail.text ?? '', mail.html ?? ''], entries };
}
