import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { SubmissionPart } from '#engine/scenario/exercise/grade';
import { type Entry, getFileSystemEntry, type IsSkipped } from './entries.ts';
import { stripHtml } from './html.ts';
import type { Identity } from './identity.ts';
import { type Content, openEntry } from './openEntry.ts';
import { groupByStudent, groupMoodleFolders, isFromMoodle, type StudentFiles } from './students.ts';
import { readClassTable } from './table.ts';

/**
 * Says where a submission comes from and which student it belongs to. If the submission is a single
 * file named on the command line, only `file` is set.
 */
export interface SubmissionSource extends Identity {
  readonly file: string;
  readonly row?: number;
  readonly student?: string;
}

/** Everything that one student handed in. */
export interface Submission {
  readonly source: SubmissionSource;
  readonly parts: readonly SubmissionPart[];
}

/**
 * A callback that reports an assumption made while reading the submissions, so that the instructor
 * can check it.
 */
type Note = (text: string) => void;

const MAX_ENTRIES_PER_STUDENT = 1000;

/**
 * Whether a command-line argument is a link rather than a file path. A link contains the run
 * itself, so it is only decoded and never fetched.
 */
export const isLink = (argument: string): boolean =>
  /^[a-z]+:\/\/|#.*run(=|%3D)/i.test(argument) && !existsSync(argument);

/**
 * Yields one submission for each student in the arguments of the `grade` command. A folder or zip
 * file is treated as a whole class, with one student for each entry. Arguments that name all
 * entries of a folder, as `submissions/*` does, are also treated as a class.
 */
export async function* findSubmissions(
  args: readonly string[],
  isSkipped: IsSkipped,
  note: Note,
): AsyncGenerator<Submission> {
  const entries = args.map((argument): Entry => {
    if (!isLink(argument)) return getFileSystemEntry(argument, isSkipped);
    return { path: argument, name: '', depth: 0, read: () => Buffer.from(argument) };
  });
  const isClass = args.length > 1 && isWholeFolder(args, isSkipped);
  for (const group of isClass ? await groupByStudent(entries) : groupMoodleFolders(entries)) {
    const [first] = group.entries;
    const student = group.student ?? (first && 'list' in first ? first.name : undefined);
    if (first && !isClass && !isFromMoodle(first))
      yield* readClass(first, { file: group.file }, note);
    else yield* readGroup(group, student, note);
  }
}

function isWholeFolder(paths: readonly string[], isSkipped: IsSkipped): boolean {
  const named = new Set(paths.map((path) => resolve(path)));
  const [parent, other] = new Set([...named].map((path) => dirname(path)));
  if (parent === undefined || other !== undefined) return false;
  const folder = getFileSystemEntry(parent, isSkipped);
  try {
    return 'list' in folder && folder.list().every(({ path }) => named.has(path));
  } catch {
    return false;
  }
}

async function* readClass(
  entry: Entry,
  source: SubmissionSource,
  note: Note,
): AsyncGenerator<Submission> {
  const content = await openEntry(entry);
  if (content.kind !== 'folder') return yield* readStudents(source, content, note, true);
  const groups = await groupByStudent(content.entries);
  const [only, other] = content.entries;
  // Zipping a folder puts the class one level down.
  if (only && !other && groups[0]?.entries[0] === only && !groups[0].student) {
    const student = `${entry.name}/${only.name}`;
    return yield* readClass(only, { file: only.path, student, ...groups[0].identity }, note);
  }
  for (const group of groups)
    yield* readGroup(group, group.student ?? group.entries[0]?.name, note);
}

async function* readGroup(
  { file, entries, identity }: StudentFiles,
  student: string | undefined,
  note: Note,
): AsyncGenerator<Submission> {
  const source = { file, ...(student && { student }), ...identity };
  yield* readStudents(source, await openAll(entries), note);
}

async function openAll(entries: readonly Entry[]): Promise<Content> {
  const [only, other] = entries;
  return only && !other ? openEntry(only) : { kind: 'folder', entries };
}

/**
 * Yields the submissions in an opened file or folder: one for each row if it is a class list (a
 * table of students), and otherwise just one.
 * @param isClass false if the file is known to belong to one student. A table with a single row
 *   then keeps the name in `source` instead of using the name in the row.
 */
async function* readStudents(
  source: SubmissionSource,
  content: Content,
  note: Note,
  isClass = false,
): AsyncGenerator<Submission> {
  const { file } = source;
  const table = content.kind === 'text' ? readTable(file, content, isClass) : null;
  if (table === null) yield { source, parts: await collectParts(content) };
  else if (typeof table === 'string') yield { source, parts: [{ file, reason: table }] };
  else {
    for (const text of table.notes) note(text);
    for (const { row, student, identity, cells } of table.rows) {
      const texts = cells.filter(Boolean).map((cell) => ({ file, text: stripHtml(cell) }));
      const isNamedByRow = table.rows.length > 1 || (isClass && student !== '');
      yield {
        source: isNamedByRow ? { file, row, ...(student && { student }), ...identity } : source,
        parts: texts.length > 0 ? texts : [{ file, reason: 'the row is empty' }],
      };
    }
  }
}

/**
 * Reads a text as a class list, like `readClassTable`. If the text is in a legacy code page and the
 * students' names would come from its rows, this returns an error message, because the names would
 * be garbled.
 */
function readTable(
  file: string,
  { text, encodingError }: Extract<Content, { kind: 'text' }>,
  isClass: boolean,
): ReturnType<typeof readClassTable> {
  const table = readClassTable(file, text);
  if (!encodingError || table === null || typeof table === 'string') return table;
  return isClass || table.rows.length > 1 ? `${encodingError} (in Excel, as "CSV UTF-8")` : null;
}

/** Gathers the texts in one student's files, at any depth. */
async function collectParts(top: Content): Promise<SubmissionPart[]> {
  const parts: SubmissionPart[] = [];
  let count = 0;
  async function collect(content: Content, path: readonly string[]): Promise<void> {
    const file = path.join('/') || 'the message';
    if (content.kind === 'unread') parts.push({ file, reason: content.reason });
    else if (content.kind === 'text') parts.push({ file, text: stripHtml(content.text) });
    else {
      if (content.kind === 'mail')
        parts.push(...content.bodies.map((body) => ({ file, text: stripHtml(body) })));
      count += content.entries.length;
      for (const entry of content.entries)
        if (count <= MAX_ENTRIES_PER_STUDENT)
          await collect(await openEntry(entry), [...path, entry.name]);
    }
  }
  await collect(top, []);
  const reason = `expected at most ${MAX_ENTRIES_PER_STUDENT} files and folders from one student`;
  return count > MAX_ENTRIES_PER_STUDENT ? [{ file: '', reason }] : parts;
}
