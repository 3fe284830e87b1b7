import { exec, execFile, type SpawnOptionsWithoutStdio, spawn } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

export const CHECKOUT = fileURLToPath(new URL('..', import.meta.url));

export const IS_WINDOWS = process.platform === 'win32';

export interface Ended {
  readonly status: number | null;
  readonly output: string;
  readonly errors: string;
}

/** The checkout as it is now, installed as a package into a folder that has nothing else. */
export class Installed {
  readonly folder: string;

  private constructor(folder: string) {
    this.folder = folder;
  }

  /** @param place an empty folder */
  static async from(origin: 'a packed file' | 'a git address', place: string): Promise<Installed> {
    const repository = join(place, 'repository');
    await commitCheckout(repository);
    const user = join(place, 'user');
    mkdirSync(user);
    writeFileSync(join(user, 'package.json'), '{}\n');
    const source =
      origin === 'a git address'
        ? `git+${pathToFileURL(repository)}`
        : await pack(repository, place);
    await npm(['install', source], user);
    return new Installed(user);
  }

  /** Runs the command to its end. */
  paxoscope(args: readonly string[], env: Record<string, string> = {}): Promise<Ended> {
    return new Promise((resolve) => {
      const child = execFile(
        ...this.#command(args),
        this.#options(env),
        (_error, output, errors) => {
          resolve({ status: child.exitCode, output, errors });
        },
      );
    });
  }

  /** Lets the command serve the page on a free port, and says where it does. */
  serve(): Promise<Served> {
    return serve(...this.#command([]), this.#options({ PORT: '0' }));
  }

  /** On Windows the command is a .cmd file, whose shell would survive or orphan a stopped server. */
  #command(args: readonly string[]): [string, readonly string[]] {
    const modules = join(this.folder, 'node_modules');
    return IS_WINDOWS
      ? [process.execPath, [join(modules, 'paxoscope', 'bin', 'paxoscope.mjs'), ...args]]
      : [join(modules, '.bin', 'paxoscope'), args];
  }

  #options(env: Record<string, string>) {
    return {
      cwd: this.folder,
      // Playwright sets FORCE_COLOR, of which Node warns whoever has set NO_COLOR.
      env: { ...process.env, FORCE_COLOR: undefined, BROWSER: 'none', ...env },
    };
  }
}

export interface Served {
  readonly address: string;
  /** Gives its exit status. */
  stop(): Promise<number | null>;
}

/** Runs a command that serves the page, and says where it does. */
export async function serve(
  command: string,
  args: readonly string[],
  options: SpawnOptionsWithoutStdio,
): Promise<Served> {
  const child = spawn(command, args, options);
  const ended = new Promise<number | null>((resolve) => child.once('exit', resolve));
  const address = new Promise<string>((resolve, reject) => {
    let output = '';
    child.stdout.on('data', (text) => {
      output += text;
      const [found] = /http:\S+(?=\s)/.exec(output) ?? [];
      if (found) resolve(found);
    });
    child.once('exit', (status) => reject(new Error(`ended with ${status}: ${output}`)));
  });
  const stop = () => {
    child.kill();
    return ended;
  };
  return { address: await address, stop };
}

/** A repository of one commit: what stands in the checkout, whether it is committed there or not. */
async function commitCheckout(repository: string): Promise<void> {
  const git = (...args: string[]) =>
    promisify(execFile)('git', [`--git-dir=${join(repository, '.git')}`, ...args]);
  await promisify(execFile)('git', ['init', '--quiet', repository]);
  // In some checkouts `node_modules` is a link, which .gitignore does not mean.
  writeFileSync(join(repository, '.git', 'info', 'exclude'), 'node_modules\n');
  await git(`--work-tree=${CHECKOUT}`, 'add', '--all', '--', CHECKOUT);
  const author = ['-c', 'user.name=Test', '-c', 'user.email=test@localhost'];
  await git(...author, 'commit', '--no-gpg-sign', '--quiet', '--message', 'The checkout');
}

/** Packs a clone, for the page of the checkout may be served to other tests while this one builds. */
async function pack(repository: string, place: string): Promise<string> {
  const clone = join(place, 'clone');
  // The default of Git for Windows, which .gitattributes must override.
  const crlf = ['--config', 'core.autocrlf=true'];
  await promisify(execFile)('git', ['clone', '--quiet', ...crlf, repository, clone]);
  symlinkSync(join(CHECKOUT, 'node_modules'), join(clone, 'node_modules'), 'junction');
  const { stdout } = await npm(['pack', '--json', '--pack-destination', place], clone);
  const [{ filename }] = JSON.parse(stdout);
  return join(place, filename);
}

/** What `npm ci` has fetched for the checkout is not asked for again. */
function npm(args: readonly string[], cwd: string) {
  const env = { ...process.env, npm_config_prefer_offline: 'true', npm_config_allow_git: 'all' };
  if (!IS_WINDOWS) return promisify(execFile)('npm', args, { cwd, env });
  // npm.cmd needs a shell, for which Node does not quote arguments.
  return promisify(exec)(`npm ${args.map((arg) => `"${arg}"`).join(' ')}`, { cwd, env });
}
