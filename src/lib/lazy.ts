/** Code that is loaded on first use. */
export interface Lazy<T> {
  /** @throws NotLoadedError if not loaded yet; {@link whenLoaded} catches it and loads the code */
  get(): T;
  /** Undefined if not loaded yet. */
  peek(): T | undefined;
  load(): Promise<void>;
  /** Supplies a value that was imported statically. */
  provide(value: T): void;
}

class NotLoadedError extends Error {
  readonly load: () => Promise<void>;

  constructor(name: string, load: () => Promise<void>) {
    super(`${name} is not loaded`);
    this.load = load;
  }
}

export function lazy<T>(name: string, fetch: () => Promise<T>): Lazy<T> {
  let loaded: T | undefined;
  async function load(): Promise<void> {
    loaded ??= await fetch();
  }
  return {
    get() {
      if (loaded === undefined) throw new NotLoadedError(name, load);
      return loaded;
    },
    peek: () => loaded,
    load,
    provide(value) {
      loaded = value;
    },
  };
}

/**
 * Calls `read`, loading missing code and retrying as needed. `read` must have no side effects
 * before it accesses lazy code.
 */
export async function whenLoaded<T>(read: () => T | Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof NotLoadedError)) throw error;
    await error.load();
    return whenLoaded(read);
  }
}
