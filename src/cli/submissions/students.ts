import * as v from 'valibot';
import { parse } from 'yaml';
import { findBlackboardFiles } from './blackboard';
import { type Entry, RefusedFile } from './entries';
import { createIdentity, type Identity } from './identity';
import { openEntry } from './openEntry';

/** The entries of a class's folder that one student handed in. */
export interface StudentFiles {
  /** The path of the only entry, or a pattern for several. */
  readonly file: string;
  /** Undefined unless the export of a course platform names the student. */
  readonly student?: string;
  readonly identity?: Identity;
  /** A platform's receipt beside the student's files, which counts only if it holds an attempt. */
  readonly isExtraReceipt?: boolean;
  readonly entries: readonly Entry[];
}

interface Owner {
  /** What the names of all the student's entries begin with. */
  readonly prefix: string;
  readonly student: string;
  readonly identity: Identity;
}

/** Moodle exports a student's online text and files separately. */
const MOODLE_NAME = /^((.+)_(\d+))_assignsubmission_/;
/** `NAME_[LATE_]USERID_`, then a file's id and name, or the page with a link or text. */
const CANVAS_NAME =
  /^((?:([^\p{Lu}\s.]+?)_(?:LATE_|late_)?(\d+)|(?:LATE_)?(anon_[A-Za-z\d]{5}))_)(?:\d+_.|((?:link|text)\.html$))/u;
const GRADESCOPE_METADATA = 'submission_metadata.yml';

export const isFromMoodle = ({ name }: Entry): boolean => MOODLE_NAME.test(name);

/** Splits a class into students: one per entry, unless it is an export of Moodle, Canvas or Gradescope. */
export async function groupByStudent(entries: readonly Entry[]): Promise<StudentFiles[]> {
  const metadata = entries.find(({ name }) => name === GRADESCOPE_METADATA);
  if (metadata) return groupGradescope(metadata, entries);
  const isCanvas = isCanvasExport(entries);
  const blackboard = await findBlackboardFiles(entries);
  const groups = groupByOwner(
    entries,
    (it) => getMoodleOwner(it) ?? (isCanvas ? getCanvasOwner(it) : null),
  );
  return groups.map((group) => ({ ...blackboard.get(group.entries[0] as Entry), ...group }));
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
  const groups = new Map<unknown, StudentFiles>();
  for (const entry of entries) {
    const owner = getOwner(entry);
    const pattern = owner && getSiblingPath(entry, `${owner.prefix}*`);
    const earlier = groups.get(pattern)?.entries ?? [];
    groups.set(pattern ?? entry, {
      file: pattern && earlier.length > 0 ? pattern : entry.path,
      ...(owner && { student: owner.student, identity: owner.identity }),
      entries: [...earlier, entry],
    });
  }
  return [...groups.values()];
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
 * export, most entries fit, the names vary and no two of them share a user id.
 */
function isCanvasExport(entries: readonly Entry[]): boolean {
  const matches = entries.flatMap(({ name }) => {
    const [, prefix, user, id, anonymous, page] = CANVAS_NAME.exec(name) ?? [];
    return prefix ? { prefix, user: user ?? anonymous, id: id ?? anonymous, page } : [];
  });
  const count = (key: 'prefix' | 'user' | 'id'): number =>
    new Set(matches.map((match) => match[key])).size;
  return (
    matches.length > entries.length / 2 &&
    count('id') === count('prefix') &&
    (count('user') > 1 || matches.some(({ page }) => page))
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
  try {
    const yaml = parse(content.text, { schema: 'failsafe', logLevel: 'error', uniqueKeys: false });
    const submissions = v.safeParse(metadataSchema, yaml);
    if (!submissions.success) return 'expected ":submitters" for each submission';
    return identifySubmitters(submissions.output);
  } catch (error) {
    return (error as Error).message.replace(/:?\n.*/s, '');
  }
}
