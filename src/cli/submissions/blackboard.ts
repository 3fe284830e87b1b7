import { group, max } from 'd3-array';
import type { Entry } from './entries.ts';
import { createIdentity, type Identity } from './identity.ts';
import { openEntry } from './openEntry.ts';

/** A student's latest submission in an assignment export from the Blackboard course platform. */
interface BlackboardAttempt {
  readonly identity: Identity;
  /**
   * The prefix that the names of all files of this submission share:
   * `ASSIGNMENT_USER_attempt_TIME`.
   */
  readonly prefix: string;
  readonly files: readonly Entry[];
  /**
   * The receipts that Blackboard wrote for this submission. A receipt is a `.txt` file that
   * includes any text the student typed, which may be a link.
   */
  readonly receipts: readonly Entry[];
}

/**
 * Matches a file name in a Blackboard export. It begins with `ASSIGNMENT_USER_attempt_TIME`,
 * followed by `.txt` for Blackboard's receipt, or by `_` and the name of an uploaded file.
 */
const FILE_NAME = /^(([^_]*_.+?)_attempt_\d{4}(?:-\d\d){5})(?:(\.txt$)|_)/;
/**
 * Captures the student's name and user name from the start of a Blackboard receipt, such as "Name:
 * Ann Lee (alee)". The label before the colon is in the language of the course.
 */
const RECEIPT_NAME = /^[^:\n]{1,40}:(.{1,200})\(([^()\s]+)\)/;

const getAttemptPrefix = ({ name }: Entry): string | undefined => FILE_NAME.exec(name)?.[1];
const getUserPrefix = ({ name }: Entry): string | undefined => FILE_NAME.exec(name)?.[2];
const isReceipt = ({ name }: Entry): boolean => FILE_NAME.exec(name)?.[3] !== undefined;

export const isFromBlackboard = ({ name }: Entry): boolean => FILE_NAME.test(name);

/**
 * Finds each student's latest submission in a Blackboard export. Files whose names do not follow
 * Blackboard's pattern are ignored.
 */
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

/**
 * Returns a student's user name and full name, read from the receipt that Blackboard writes for
 * each submission. Without a matching receipt, the text after the last underscore of `prefix` is
 * taken as the user name. That is only a guess, because both parts of the prefix may contain
 * underscores.
 * @param prefix the start of the student's file names, `ASSIGNMENT_USER`
 */
async function identify(prefix: string, receipt: Entry | undefined): Promise<Identity> {
  const content = receipt && (await openEntry(receipt));
  const [, name, id] = (content?.kind === 'text' && RECEIPT_NAME.exec(content.text)) || [];
  // Blackboard writes UTF-8. If somebody saved the receipt otherwise, the id still names the student.
  const isGarbled = content?.kind === 'text' && content.encodingError !== null;
  return prefix.endsWith(`_${id}`)
    ? createIdentity({ id, name: isGarbled ? undefined : name?.trim() })
    : createIdentity({ id: prefix.split('_').at(-1) });
}
