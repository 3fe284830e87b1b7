import { group } from 'd3-array';
import type { Entry } from './entries';
import { createIdentity, type Identity } from './identity';
import { openEntry } from './openEntry';

/** What an export of Blackboard says about one of its files. */
interface BlackboardFile {
  readonly identity: Identity;
  /** It is the receipt of a student who has also handed in a file. */
  readonly isExtraReceipt: boolean;
}

/** `ASSIGNMENT_USER_attempt_TIME`, then `.txt` for the receipt, or the name of a file. */
const FILE_NAME = /^([^_]*_.+?)_attempt_\d{4}(?:-\d\d){5}(?:(\.txt$)|_)/;
/** A receipt begins with "Name: Ann Lee (alee)", in the language of the course. */
const RECEIPT_NAME = /^[^:\n]{1,40}:(.{1,200})\(([^()\s]+)\)/;

const getPrefix = ({ name }: Entry): string | undefined => FILE_NAME.exec(name)?.[1];
const isReceipt = ({ name }: Entry): boolean => FILE_NAME.exec(name)?.[2] !== undefined;

/** Identifies the entries that are named as Blackboard names them. */
export async function findBlackboardFiles(
  entries: readonly Entry[],
): Promise<ReadonlyMap<Entry, BlackboardFile>> {
  const files = new Map<Entry, BlackboardFile>();
  for (const [prefix, own] of group(entries, getPrefix)) {
    if (prefix === undefined) continue;
    const identity = await identify(prefix, own.find(isReceipt));
    const hasFile = !own.every(isReceipt);
    for (const entry of own)
      files.set(entry, { identity, isExtraReceipt: hasFile && isReceipt(entry) });
  }
  return files;
}

/** Both the assignment and the user name may contain underscores, so only a receipt tells them apart for certain. */
async function identify(prefix: string, receipt: Entry | undefined): Promise<Identity> {
  const content = receipt && (await openEntry(receipt));
  const [, name, id] = (content?.kind === 'text' && RECEIPT_NAME.exec(content.text)) || [];
  return prefix.endsWith(`_${id}`)
    ? createIdentity({ id, name: name?.trim() })
    : createIdentity({ id: prefix.split('_').at(-1) });
}
