import { extname } from 'node:path';
import { group } from 'd3-array';
import * as v from 'valibot';
import { parse } from 'yaml';
import { findBlackboardAttempts, isFromBlackboard } from './blackboard.ts';
import { type Entry, RefusedFile } from './entries.ts';
import { createIdentity, type Identity } from './identity.ts';
import { openEntry } from './openEntry.ts';

/** The files and folders that one student handed in, out of those of the whole class. */
export interface StudentFiles {
  /**
   * The path to print for this submission. If there are several entries, it is a wildcard pattern
   * that matches them.
   */
  readonly file: string;
  /**
   * The label for the student in the results. It is undefined unless the files come from a course
   * platform's export that names the student.
   */
  readonly student?: string;
  readonly identity?: Identity;
  readonly entries: readonly Entry[];
}

interface Owner {
  /**
   * The start of the entry's file name, which the course platform added to identify the student.
   */
  readonly prefix: string;
  readonly student: string;
  readonly identity: Identity;
}

/**
 * Matches the name of a file or folder in a Moodle export, and captures the student's name and
 * number. Moodle exports a student's online text and files as separate entries. The number is
 * optional, because Moodle's default group has none.
 */
const MOODLE_NAME = /^((.+?)(?:_(\d+))?)_assignsubmission_/;
/**
 * Matches a file name in a Canvas export. It begins with `NAME_[LATE_]USERID_`, followed by an
 * uploaded file's id and name, or by `link.html` or `text.html`. The name of a group may end in a
 * short number, as `team_1` does.
 */
const CANVAS_NAME =
  /^((?:([^\p{Lu}\s.]+?(?:_\d{1,2})?)_(?:LATE_|late_)?(\d+)|(?:LATE_)?(anon_[A-Za-z\d]{5}))_)(?:\d+_.|((?:link|text)\.html$))/u;
const GRADESCOPE_METADATA = 'submission_metadata.yml';

export const isFromMoodle = ({ name }: Entry): boolean => MOODLE_NAME.test(name);

/**
 * Groups the files and folders of a whole class by student. Each entry counts as one student,
 * unless the entries are an export from a course platform (Gradescope, Blackboard, Moodle or
 * Canvas).
 */
export async function groupByStudent(entries: readonly Entry[]): Promise<StudentFiles[]> {
  const metadata = entries.find(({ name }) => name === GRADESCOPE_METADATA);
  if (metadata) return groupGradescope(metadata, entries);
  const others = entries.filter((entry) => !isFromBlackboard(entry));
  const isCanvas = isCanvasExport(others);
  const getOwner = (it: Entry) => getMoodleOwner(it) ?? (isCanvas ? getCanvasOwner(it) : null);
  return [...(await groupBlackboard(entries)), ...groupByOwner(others, getOwner)];
}

/**
 * Groups the files of a Blackboard export by student, keeping only each student's latest
 * submission. A student is labelled with the name of their first uploaded file, or with the name of
 * Blackboard's receipt if they uploaded nothing.
 */
async function groupBlackboard(all: readonly Entry[]): Promise<StudentFiles[]> {
  return (await findBlackboardAttempts(all)).map(({ identity, prefix, files, receipts }) => {
    const entries = [...files, ...receipts];
    const first = entries[0] as Entry;
    const file = files.length > 1 ? getSiblingPath(first, `${prefix}*`) : first.path;
    return { file, student: first.name, identity, entries };
  });
}

/**
 * Groups command-line arguments by student when they do not make up a whole class. Only the Moodle
 * folders of the same student are merged, and every other entry forms its own group.
 */
export const groupMoodleFolders = (entries: readonly Entry[]): StudentFiles[] =>
  groupByOwner(entries, (entry) => ('list' in entry ? getMoodleOwner(entry) : null));

const getSiblingPath = ({ path, name }: Entry, sibling: string): string =>
  path.slice(0, path.lastIndexOf(name)) + sibling;

function groupByOwner(
  entries: readonly Entry[],
  getOwner: (entry: Entry) => Owner | null,
): StudentFiles[] {
  const groups = group(entries, (entry) => {
    const owner = getOwner(entry);
    return owner ? getSiblingPath(entry, owner.student) : entry;
  });
  return [...groups.values()].map((own) => {
    const first = own[0] as Entry;
    const owner = getOwner(first);
    if (!owner) return { file: first.path, entries: own };
    const { prefix, student, identity } = owner;
    // In two Canvas downloads, a student's file names may differ in the `LATE_` marker.
    const isAlike = own.every(({ name }) => name.startsWith(prefix));
    const pattern = isAlike ? `${prefix}*` : `*${student.replace(/_(?=[^_]*$)/, '*_')}_*`;
    const file = own.length > 1 ? getSiblingPath(first, pattern) : first.path;
    return { file, student, identity, entries: own };
  });
}

function getMoodleOwner(entry: Entry): Owner | null {
  const [prefix, student, name, id] = MOODLE_NAME.exec(entry.name) ?? [];
  return prefix && student ? { prefix, student, identity: createIdentity({ id, name }) } : null;
}

function getCanvasOwner(entry: Entry): Owner | null {
  const [, prefix, name, id, anonymous] = CANVAS_NAME.exec(entry.name) ?? [];
  if (!prefix) return null;
  return { prefix, student: anonymous ?? `${name}_${id}`, identity: createIdentity({ id, name }) };
}

/**
 * Whether the entries are an export from Canvas. Matching Canvas's file name pattern is not enough:
 * `hw_2_101_ann.txt` and `hw_2_102_bo.txt` belong to two students, but would both be read as files
 * of the student "hw". In a real export, most entries match, no two student names share a user id,
 * and there are several names. If there is only one name, more evidence is needed: a `link.html` or
 * `text.html` page, a `LATE_` marker, or a long id and no two files of the same type.
 */
function isCanvasExport(entries: readonly Entry[]): boolean {
  const matches = entries.flatMap(({ name }) => {
    const [, prefix, user, id = '', anonymous, page] = CANVAS_NAME.exec(name) ?? [];
    if (!prefix) return [];
    const isMarked = page !== undefined || prefix.includes('LATE_');
    return { user: anonymous ?? user, id: anonymous ?? id, type: extname(name), isMarked };
  });
  const count = (getKey: (match: (typeof matches)[number]) => unknown): number =>
    new Set(matches.map(getKey)).size;
  const idCount = count(({ id }) => id);
  const isOneStudent =
    idCount === 1 &&
    matches.every(({ id }) => id.length > 2) &&
    count(({ type }) => type) === matches.length;
  return (
    matches.length > entries.length / 2 &&
    idCount === count(({ user, id }) => `${user} ${id}`) &&
    (count(({ user }) => user) > 1 || isOneStudent || matches.some(({ isMarked }) => isMarked))
  );
}

const submitterSchema = v.object({
  ':name': v.optional(v.string()),
  ':sid': v.optional(v.string()),
  ':email': v.optional(v.string()),
});
/**
 * The schema of Gradescope's `submission_metadata.yml`. It maps the name of each submission's
 * folder or file to the students who submitted it.
 */
const metadataSchema = v.record(v.string(), v.object({ ':submitters': v.array(submitterSchema) }));

/**
 * Groups the files of a Gradescope export by student, using its metadata file. Each member of a
 * group submission gets all of the group's files.
 */
async function groupGradescope(metadata: Entry, all: readonly Entry[]): Promise<StudentFiles[]> {
  const entries = all.filter((entry) => entry !== metadata);
  const submitters = await readSubmitters(metadata);
  const unnamed = (entry: Entry): StudentFiles => ({ file: entry.path, entries: [entry] });
  if (typeof submitters === 'string') {
    const reason = `the students' names cannot be read: ${submitters}`;
    return [...entries, toRefused(metadata, metadata.name, reason)].map(unnamed);
  }
  const present = new Set(entries.map(({ name }) => name));
  const missing = [...submitters.keys()]
    .filter((name) => !present.has(name))
    .map((name) => toRefused(metadata, name, 'the export has no files for this submission'));
  return [...entries, ...missing].flatMap((entry) => {
    const students = submitters.get(entry.name) ?? [];
    const files = unnamed(entry);
    return students.length > 0 ? students.map((student) => ({ ...files, ...student })) : files;
  });
}

const toRefused = (sibling: Entry, name: string, reason: string): Entry => ({
  path: getSiblingPath(sibling, name),
  name,
  depth: 0,
  read: () => Promise.reject(new RefusedFile(reason)),
});

type Submitters = Map<string, Pick<StudentFiles, 'student' | 'identity'>[]>;

/**
 * Returns the students of each submission in Gradescope's metadata. Their identities include an id
 * only if the export has student ids, or if two students have the same name.
 */
function identifySubmitters(submissions: v.InferOutput<typeof metadataSchema>): Submitters {
  const groups = Object.entries(submissions).map(([name, submission]) => ({
    name,
    members: submission[':submitters'].map((one) => ({
      student: one[':name'] || one[':email'] || name,
      id: one[':sid'] || one[':email'] || name,
      name: one[':name'],
      email: one[':email'],
      hasSid: Boolean(one[':sid']),
    })),
  }));
  const all = groups.flatMap(({ members }) => members);
  const hasNamesakes =
    new Set(all.map(({ student }) => student.normalize().toLowerCase())).size < all.length;
  const needsIds = hasNamesakes || all.some(({ hasSid }) => hasSid);
  return new Map(
    groups.map(({ name, members }) => [
      name,
      members.map((member) => ({
        student: member.student,
        identity: createIdentity({ ...member, id: needsIds ? member.id : undefined }),
      })),
    ]),
  );
}

/**
 * Reads Gradescope's metadata file. Returns the students of each submission, or an error message.
 */
async function readSubmitters(metadata: Entry): Promise<Submitters | string> {
  const content = await openEntry(metadata);
  if (content.kind !== 'text') return content.kind === 'unread' ? content.reason : 'expected YAML';
  if (content.encodingError) return content.encodingError;
  try {
    const yaml = parse(content.text, { schema: 'failsafe', logLevel: 'error', uniqueKeys: false });
    const submissions = v.safeParse(metadataSchema, yaml);
    if (!submissions.success) return 'expected ":submitters" for each submission';
    return identifySubmitters(submissions.output);
  } catch (error) {
    return (error as Error).message.replace(/:?\n.*/s, '');
  }
}
