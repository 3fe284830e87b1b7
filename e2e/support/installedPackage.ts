import { exec, execFile, type SpawnOptionsWithoutStdio, spawn } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

export const CHECKOUT_DIR = fileURLToPath(new URL('../..', import.meta.url));

export const IS_WINDOWS = process.platform === 'win32';

const AUTHOR = ['-c', 'user.name=Test', '-c', 'user.email=test@localhost'];
const COMMIT = [...AUTHOR, 'commit', '--no-gpg-sign', '--quiet'];

export interface CommandResult {
  readonly status: number | null;
  readonly output: string;
  readonly errors: string;
}

/** The current checkout, installed as a package into an empty folder. */
export class InstalledPackage {
  readonly folder: string;
  /** The clone in which the package was built. */
  readonly #clone: string;

  private constructor(folder: string, clone: string) {
    this.folder = folder;
    this.#clone = clone;
  }

  /** @param place an empty folder */
  static async fromPackedFile(place: string): Promise<InstalledPackage> {
    const repository = join(place, 'repository');
    const clone = join(place, 'clone');
    const user = join(place, 'user');
    await commitCheckout(repository);
    await install(await pack(repository, clone), user);
    return new InstalledPackage(user, clone);
  }

  /** Installs the same build again, into another folder. */
  async fromGitAddress(): Promise<InstalledPackage> {
    const user = `${this.folder} of git`;
    await commitCopyingBuild(this.#clone);
    await install(`git+${pathToFileURL(this.#clone)}`, user);
    return new InstalledPackage(user, this.#clone);
  }

  /** Runs the command to completion. */
  paxoscope(args: readonly string[], env: Record<string, string> = {}): Promise<CommandResult> {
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

  /** Serves the page on a free port and returns its address. */
  serve(): Promise<RunningServer> {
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
      // Playwright sets FORCE_COLOR, which makes Node warn if NO_COLOR is also set.
      env: { ...process.env, FORCE_COLOR: undefined, BROWSER: 'none', ...env },
    };
  }
}

export interface RunningServer {
  readonly address: string;
  /** What it has printed so far. */
  output(): string;
  /** Returns the exit status. */
  stop(): Promise<number | null>;
}

/** Runs a command that serves the page and returns its address. */
export async function serve(
  command: string,
  args: readonly string[],
  options: SpawnOptionsWithoutStdio,
): Promise<RunningServer> {
  const child = spawn(command, args, options);
  const ended = new Promise<number | null>((resolve) => child.once('exit', resolve));
  let output = '';
  const address = new Promise<string>((resolve, reject) => {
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
  return { address: await address, output: () => output, stop };
}

/** Creates a one-commit repository from the checkout, including uncommitted changes. */
async function commitCheckout(repository: string): Promise<void> {
  const git = (...args: string[]) =>
    promisify(execFile)('git', [`--git-dir=${join(repository, '.git')}`, ...args]);
  await promisify(execFile)('git', ['init', '--quiet', repository]);
  // In some checkouts `node_modules` is a symlink, which .gitignore does not match.
  writeFileSync(join(repository, '.git', 'info', 'exclude'), 'node_modules\n');
  await git(`--work-tree=${CHECKOUT_DIR}`, 'add', '--all', '--', CHECKOUT_DIR);
  await git(...COMMIT, '--message', 'The checkout');
}

/**
 * For a git address, npm would install every build tool and build twice more. The scripts that make
 * it build stay as they are, but the build only copies what has been built in this clone.
 */
async function commitCopyingBuild(clone: string): Promise<void> {
  writeFileSync(
    join(clone, 'scripts', 'build', 'build.ts'),
    `import { cpSync } from 'node:fs';
    const copy = (name) => cpSync(${JSON.stringify(clone)} + '/' + name, name, { recursive: true });
    export const buildPage = () => copy('dist');
    export const buildCommands = () => copy('dist-commands');`,
  );
  const manifestFile = join(clone, 'package.json');
  const manifest = JSON.parse(readFileSync(manifestFile, 'utf8'));
  writeFileSync(manifestFile, JSON.stringify({ ...manifest, devDependencies: {} }));
  rmSync(join(clone, 'package-lock.json'));
  await promisify(execFile)('git', [...COMMIT, '--all', '--message', 'Copy'], { cwd: clone });
}

async function install(source: string, folder: string): Promise<void> {
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), '{}\n');
  await npm(['install', source], folder);
}

/** Packs a clone, because other tests may be using the checkout's build meanwhile. */
async function pack(repository: string, clone: string): Promise<string> {
  // The default of Git for Windows, which .gitattributes must override.
  const crlf = ['--config', 'core.autocrlf=true'];
  await promisify(execFile)('git', ['clone', '--quiet', ...crlf, repository, clone]);
  symlinkSync(join(CHECKOUT_DIR, 'node_modules'), join(clone, 'node_modules'), 'junction');
  const { stdout } = await npm(['pack', '--json'], clone);
  const [{ filename }] = JSON.parse(stdout);
  return join(clone, filename);
}

/** Reuses packages that `npm ci` already downloaded. */
function npm(args: readonly string[], cwd: string) {
  const env = { ...process.env, npm_config_prefer_offline: 'true', npm_config_allow_git: 'all' };
  if (!IS_WINDOWS) return promisify(execFile)('npm', args, { cwd, env });
  // npm.cmd needs a shell, for which Node does not quote arguments.
  return promisify(exec)(`npm ${args.map((arg) => `"${arg}"`).join(' ')}`, { cwd, env });
}
