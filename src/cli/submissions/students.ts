import { extname } from 'node:path';
import { group } from 'd3-array';
import * as v from 'valibot';
import { parse } from 'yaml';
import { findBlackboardAttempts, isFromBlackboard } from './blackboard.ts';
import { type Entry, RefusedFile } from './entries.ts';
import { createIdentity, type Identity } from './identity.ts';
import { openEntry } from './openEntry.ts';

/** The entries of a class's folder that one student handed in. */
export interface StudentFiles {
  /** The path of the only entry, or a pattern for several. */
  readonly file: string;
  /** Undefined unless the export of a course platform names the student. */
  readonly student?: string;
  readonly identity?: Identity;
  readonly entries: readonly Entry[];
}

interface Owner {
  /** What the entry's name begins with. */
  readonly prefix: string;
  readonly student: string;
  readonly identity: Identity;
}

/** Moodle exports a student's online text and files separately. Its default group has no number. */
const MOODLE_NAME = /^((.+?)(?:_(\d+))?)_assignsubmission_/;
/**
 * `NAME_[LATE_]USERID_`, then a file's id and name, or the page with a link or text. A group's name
 * may end in a short number, as `team_1` does.
 */
const CANVAS_NAME =
  /^((?:([^\p{Lu}\s.]+?(?:_\d{1,2})?)_(?:LATE_|late_)?(\d+)|(?:LATE_)?(anon_[A-Za-z\d]{5}))_)(?:\d+_.|((?:link|text)\.html$))/u;
const GRADESCOPE_METADATA = 'submission_metadata.yml';

export const isFromMoodle = ({ name }: Entry): boolean => MOODLE_NAME.test(name);

/** Splits a class into students: one per entry, unless it is an export of a course platform. */
export async function groupByStudent(entries: readonly Entry[]): Promise<StudentFiles[]> {
  const metadata = entries.find(({ name }) => name === GRADESCOPE_METADATA);
  if (metadata) return groupGradescope(metadata, entries);
  const others = entries.filter((entry) => !isFromBlackboard(entry));
  const isCanvas = isCanvasExport(others);
  const getOwner = (it: Entry) => getMoodleOwner(it) ?? (isCanvas ? getCanvasOwner(it) : null);
  return [...(await groupBlackboard(entries)), ...groupByOwner(others, getOwner)];
}

/** A student is named after the first file, or after the receipt if there is none. */
async function groupBlackboard(all: readonly Entry[]): Promise<StudentFiles[]> {
  return (await findBlackboardAttempts(all)).map(({ identity, prefix, files, receipts }) => {
    const entries = [...files, ...receipts];
    const first = entries[0] as Entry;
    const file = files.length > 1 ? getSiblingPath(first, `${prefix}*`) : first.path;
    return { file, student: first.name, identity, entries };
  });
}

/** Among arguments that are not a whole class, only a student's folders from Moodle belong together. */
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
    // Two downloads of Canvas may differ in the mark for a late submission.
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
 * `hw_2_101_ann.txt` and `hw_2_102_bo.txt` fit Canvas's pattern too, but are two students. In a real
 * export, most entries fit, no two names share a user id, and the names vary. One name alone needs
 * another sign: a page, a late mark, or a long id and no two files of one type.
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
/** By the name of a submission's folder or file. */
const metadataSchema = v.record(v.string(), v.object({ ':submitters': v.array(submitterSchema) }));

/** Each member of a group gets the group's files. */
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

/** Students get ids only if the export has any, or if two of them share a name. */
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

/** Returns the students of each submission, or an error message. */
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
