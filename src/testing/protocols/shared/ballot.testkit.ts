import type { Ballot } from '#protocols/shared/ballot';

/** Parses a ballot written as round and server, such as "2.S3". */
export function ballot(text: string): Ballot {
  const match = /^(\d+)\.S(\d+)$/.exec(text);
  if (!match) throw new Error(`no ballot: ${text}`);
  return { round: Number(match[1]), server: Number(match[2]) };
}

/** Parses a ballot such as "2.S3", and returns null for "–". */
export function ballotOrNone(text: string): Ballot | null {
  return text === '–' ? null : ballot(text);
}
