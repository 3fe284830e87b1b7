import { buffer } from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import yauzl from 'yauzl';
import {
  byName,
  checkSize,
  type Entry,
  type FileEntry,
  isClutter,
  MAX_ZIP_BYTES,
  MIB,
  RefusedFile,
} from './entries.ts';

/**
 * The size limits for a zip file, indexed by nesting depth. The first entry is for a zip file on
 * disk, and the second for one inside another zip file or an email.
 */
const LIMITS = [
  { entries: 10_000, unpackedBytes: MAX_ZIP_BYTES },
  { entries: 1000, unpackedBytes: 20 * MIB },
];
/**
 * The maximum depth of folders that is kept from a zip file. The names of deeper folders become
 * part of the file's name.
 */
const MAX_FOLDER_DEPTH = 20;

interface Member {
  /** The segments of the zip member's path, relative to the folder that is being listed. */
  readonly names: readonly string[];
  /** Unpacks the member's content. It is null if the member is a folder. */
  readonly read: FileEntry['read'] | null;
}

export const isZip = (bytes: Buffer): boolean =>
  ['504b0304', '504b0506'].includes(bytes.toString('hex', 0, 4));

/** Lists the top level of a zip file. A file is unpacked only when it is read, and only in memory. */
export async function listZip(file: FileEntry, bytes: Buffer): Promise<readonly Entry[]> {
  const limits = LIMITS[file.depth];
  if (!limits) throw new RefusedFile('this zip file is nested too deeply: unpack it first');
  const zip = await yauzl.fromBufferPromise(bytes, { decodeStrings: false }).catch(() => {
    throw new RefusedFile('the zip file is damaged or cut off');
  });
  if (zip.entryCount > limits.entries)
    throw new RefusedFile(`expected a zip file of at most ${limits.entries} entries`);
  const members: Member[] = [];
  let unpackedBytes = 0;
  for await (const entry of zip.eachEntry()) {
    // The library stops unpacking an entry that exceeds its declared size.
    unpackedBytes += entry.uncompressedSize;
    if (unpackedBytes > limits.unpackedBytes)
      throw new RefusedFile(
        `expected a zip file that unpacks to at most ${limits.unpackedBytes / MIB} MiB`,
      );
    const path = decodeName(entry).replaceAll('\\', '/');
    const names = path.split('/').filter((name) => !/^\.{0,2}$/.test(name));
    if (names.some(isClutter)) continue;
    if (names.length > MAX_FOLDER_DEPTH) names.push(names.splice(MAX_FOLDER_DEPTH).join('/'));
    members.push({ names, read: path.endsWith('/') ? null : () => unpack(zip, entry) });
  }
  return toEntries(members, file.path, file.depth + 1);
}

/**
 * Decodes the file name of a zip entry. It tries UTF-8 first, because macOS writes names in UTF-8
 * without setting the flag that declares it.
 */
function decodeName({ fileNameRaw, generalPurposeBitFlag, extraFields }: yauzl.Entry): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(fileNameRaw);
  } catch {
    return yauzl.getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false);
  }
}

async function unpack(zip: yauzl.ZipFile, entry: yauzl.Entry): Promise<Buffer> {
  if (entry.isEncrypted()) throw new RefusedFile('the zip file has a password: unpack it first');
  checkSize(entry.uncompressedSize);
  const bytes = await buffer(await zip.openReadStreamPromise(entry));
  if (crc32(bytes) !== entry.crc32) throw new RefusedFile('the zip file is damaged');
  return bytes;
}

function toEntries(members: readonly Member[], parent: string, depth: number): Entry[] {
  const entries: Entry[] = [];
  const folders = new Map<string, Member[]>();
  for (const { names, read } of members) {
    const [name, ...rest] = names;
    if (name === undefined) continue;
    const path = `${parent}/${name}`;
    if (read && rest.length === 0) {
      entries.push({ path, name, depth, read });
      continue;
    }
    const inside = folders.get(name) ?? [];
    if (inside.length === 0) {
      folders.set(name, inside);
      entries.push({ path, name, list: () => toEntries(inside, path, depth) });
    }
    inside.push({ names: rest, read });
  }
  return entries.sort(byName);
}
