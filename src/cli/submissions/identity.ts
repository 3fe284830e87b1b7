/**
 * The details that identify a student, for matching a grade to a row in a gradebook. Each field is
 * present only if the course platform's export provides it.
 */
export interface Identity {
  /** The student's id or user name on the course platform. */
  readonly id?: string;
  readonly name?: string;
  readonly email?: string;
}

export const IDENTITY_KEYS = ['id', 'name', 'email'] as const;

/** Creates a student's `Identity`, leaving out the fields that are empty or undefined. */
export const createIdentity = ({
  id,
  name,
  email,
}: Partial<Record<keyof Identity, string | undefined>>): Identity => ({
  ...(id && { id }),
  ...(name && { name }),
  ...(email && { email }),
});
