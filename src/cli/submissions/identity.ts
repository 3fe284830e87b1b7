/** What joins a result to a gradebook. Each part is present only if the export gives it. */
export interface Identity {
  /** The platform's id or user name. */
  readonly id?: string;
  readonly name?: string;
  readonly email?: string;
}

export const IDENTITY_KEYS = ['id', 'name', 'email'] as const;

/** Leaves out the parts that are empty. */
export const createIdentity = ({
  id,
  name,
  email,
}: Partial<Record<keyof Identity, string | undefined>>): Identity => ({
  ...(id && { id }),
  ...(name && { name }),
  ...(email && { email }),
});
