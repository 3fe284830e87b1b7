import { isJsonEqual } from '#lib/json';
import type { Exercise } from './exercise.ts';
import { findRecordings } from './findRecordings.ts';
import { findRunLinks } from './findRunLinks.ts';
import { type Grade, type GradedRun, gradeRun } from './gradeRun.ts';
import { invalid, readLink, readRecording } from './readSubmission.ts';

/**
 * One file of a student's submission: its text, or the reason why no text could be read from it.
 */
export type SubmissionPart = { readonly file: string } & (
  | { readonly text: string }
  | { readonly reason: string }
);

interface Finding extends GradedRun {
  readonly file: string;
}

/**
 * The maximum number of links and recordings in one text. A text with more is rejected without
 * replaying any of them.
 */
const MAX_RUNS = 10;
/**
 * The maximum number of files in one submission that may contain an attempt. A student may hand in
 * both the link and the recording, but more files suggest several students.
 */
const MAX_FILES_WITH_ATTEMPT = 2;

const SEVERAL: GradedRun = {
  grade: invalid('expected one attempt, found several'),
  isAttempt: true,
};

/**
 * Returns one grade for everything that a student handed in. Anything other than the student's
 * attempt is ignored, such as other files or a quoted homework link.
 */
export function gradeSubmission(
  exercise: Exercise,
  submission: string | readonly SubmissionPart[],
): Grade {
  const parts = typeof submission === 'string' ? [{ file: '', text: submission }] : submission;
  const findings = gradeParts(exercise, parts);
  const attempts = findings.filter(({ isAttempt }) => isAttempt);
  return attempts.length > 0
    ? mergeAttempts(attempts)
    : explainMissingAttempt(findings, listFiles(parts).length > 1);
}

function gradeParts(exercise: Exercise, parts: readonly SubmissionPart[]): Finding[] {
  const findings: Finding[] = [];
  for (const part of parts) {
    const found = 'text' in part ? gradeText(exercise, part.text) : refuse(part.reason);
    if (found) findings.push({ ...found, file: part.file });
  }
  return findings;
}

const refuse = (reason: string): GradedRun => ({ grade: invalid(reason), isAttempt: false });

const listFiles = (parts: readonly { readonly file: string }[]): string[] => [
  ...new Set(parts.map(({ file }) => file)),
];

function mergeAttempts(attempts: readonly Finding[]): Grade {
  const files = listFiles(attempts);
  if (files.length > MAX_FILES_WITH_ATTEMPT)
    return invalid(
      `found attempts in ${files.length} files: if this is a class, grade it separately`,
    );
  const [first, ...others] = attempts.map(({ grade }) => grade);
  if (first && others.every((other) => isJsonEqual(other, first))) return first;
  return files.length > 1
    ? invalid(`expected one attempt, found several: ${files.join(', ')}`)
    : SEVERAL.grade;
}

/**
 * Returns the grade for a submission in which no attempt was found. If some files could not be
 * read, it reports up to three of those errors, because the student's attempt may be in one of
 * those files.
 * @param namesFiles whether to start each error with the name of its file
 */
function explainMissingAttempt(findings: readonly Finding[], namesFiles: boolean): Grade {
  const reasons = findings.flatMap(({ file, grade }) =>
    grade.verdict === 'invalid' ? `${namesFiles ? `${file}: ` : ''}${grade.message}` : [],
  );
  if (reasons.length > 0) return invalid([...new Set(reasons)].slice(0, 3).join('; '));
  return findings[0]?.grade ?? invalid('expected a recording, or a link that contains "run="');
}

/**
 * Grades the link or recording that a text contains. Returns null if nothing in the text looks like
 * either.
 */
function gradeText(exercise: Exercise, text: string): GradedRun | null {
  const { scenario } = exercise.run;
  const { recordings, rest } = findRecordings(text, MAX_RUNS + 1);
  const { intact, damaged } = findRunLinks(rest, MAX_RUNS + 1);
  if (recordings.length + intact.length > MAX_RUNS) return SEVERAL;
  const fromLinks: GradedRun[] = [];
  for (const link of intact) {
    const read = readLink(link, scenario);
    fromLinks.push(
      'verdict' in read
        ? { grade: read, isAttempt: read.verdict === 'invalid' }
        : gradeRun(exercise, read),
    );
  }
  const isOtherJson = recordings.length + intact.length === 0 && /^\s*\{|"format"\s*:/.test(text);
  const fromRecordings = (isOtherJson ? [text] : recordings).map((recording): GradedRun => {
    const read = readRecording(recording);
    return 'verdict' in read ? { grade: read, isAttempt: false } : gradeRun(exercise, read);
  });

  const [link, otherLink] = fromLinks.filter(({ isAttempt }) => isAttempt);
  const [recording, otherRecording] = fromRecordings.filter(({ isAttempt }) => isAttempt);
  if (otherLink || otherRecording || (link && recording && !isJsonEqual(link, recording)))
    return SEVERAL;
  const attempt = link ?? recording;
  if (attempt) return attempt;
  const broken = damaged === undefined ? null : readLink(damaged, scenario);
  if (broken && 'verdict' in broken) return { grade: broken, isAttempt: false };
  const others = [...fromRecordings, ...fromLinks];
  return others.find(({ grade }) => grade.verdict === 'invalid') ?? others[0] ?? null;
}
