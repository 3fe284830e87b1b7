import type * as v from 'valibot';

/** How a protocol's own options are written in the `cluster` object of a scenario file. */
export type OptionDefinitions<Options> = {
  readonly [Name in keyof Options]: OptionDefinition<Options[Name]>;
};

export interface OptionDefinition<T = unknown> {
  /** The value in files that omit the option. Changing it would change existing runs. */
  readonly default: T;
  /** The option's description in the published JSON schema. */
  readonly description: string;
  createSchema(builders: SchemaBuilders): v.GenericSchema<T>;
}

/** Builds validation schemas that have the scenario format's limits and error messages. */
export interface SchemaBuilders {
  wholeNumber(min: number, max: number): v.GenericSchema<number>;
  /** An object with an optional list of server names under each key. */
  serverLists(keys: readonly string[]): v.GenericSchema<ServerLists>;
}

type ServerLists = Readonly<Record<string, readonly string[]>>;
