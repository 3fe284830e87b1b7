import { group, max } from 'd3-array';
import type { Entry } from './entries.ts';
import { createIdentity, type Identity } from './identity.ts';
import { openEntry } from './openEntry.ts';

/** A student's latest attempt in an export of Blackboard. */
interface BlackboardAttempt {
  readonly identity: Identity;
  /** What the names of its entries begin with. */
  readonly prefix: string;
  readonly files: readonly Entry[];
  /** It holds the text that the student typed, which may be a link. */
  readonly receipts: readonly Entry[];
}

/** `ASSIGNMENT_USER_attempt_TIME`, then `.txt` for the receipt, or the name of a file. */
const FILE_NAME = /^(([^_]*_.+?)_attempt_\d{4}(?:-\d\d){5})(?:(\.txt$)|_)/;
/** A receipt begins with "Name: Ann Lee (alee)", in the language of the course. */
const RECEIPT_NAME = /^[^:\n]{1,40}:(.{1,200})\(([^()\s]+)\)/;

const getAttemptPrefix = ({ name }: Entry): string | undefined => FILE_NAME.exec(name)?.[1];
const getUserPrefix = ({ name }: Entry): string | undefined => FILE_NAME.exec(name)?.[2];
const isReceipt = ({ name }: Entry): boolean => FILE_NAME.exec(name)?.[3] !== undefined;

export const isFromBlackboard = ({ name }: Entry): boolean => FILE_NAME.test(name);

/** Finds each student's latest attempt among the entries that are named as Blackboard names them. */
export async function findBlackboardAttempts(
  entries: readonly Entry[],
): Promise<BlackboardAttempt[]> {
  const attempts: BlackboardAttempt[] = [];
  for (const [user, own] of group(entries, getUserPrefix)) {
    const prefix = max(own, getAttemptPrefix);
    if (user === undefined || prefix === undefined) continue;
    const latest = own.filter((entry) => getAttemptPrefix(entry) === prefix);
    attempts.push({
      identity: await identify(user, own.find(isReceipt)),
      prefix,
      files: latest.filter((entry) => !isReceipt(entry)),
      receipts: latest.filter(isReceipt),
    });
  }
  return attempts;
}

/** Both the assignment and the user name may contain underscores, so only a receipt tells them apart for certain. */
async function identify(prefix: string, receipt: Entry | undefined): Promise<Identity> {
  const content = receipt && (await openEntry(receipt));
  const [, name, id] = (content?.kind === 'text' && RECEIPT_NAME.exec(content.text)) || [];
  // Blackboard writes UTF-8. If somebody saved the receipt otherwise, the id still names the student.
  const isGarbled = content?.kind === 'text' && content.encodingError !== null;
  return prefix.endsWith(`_${id}`)
    ? createIdentity({ id, name: isGarbled ? undefined : name?.trim() })
    : createIdentity({ id: prefix.split('_').at(-1) });
}
