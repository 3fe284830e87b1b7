// Runs the bundled src/web/startup/first-picture/renderPictures.ts in a simulated DOM.
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { format } from 'node:util';
import { compileFunction } from 'node:vm';
import { parentPort, workerData } from 'node:worker_threads';
import { Window } from 'happy-dom';

const window = new Window({ url: 'http://localhost/' });
for (let owner = window; owner; owner = Object.getPrototypeOf(owner))
  // Node has storage of its own, which needs a file.
  for (const name of Object.getOwnPropertyNames(owner))
    if (!(name in globalThis) || /^(local|session)Storage$/.test(name)) {
      const value = Reflect.get(window, name);
      const isMethod = typeof value === 'function' && /^[a-z]/.test(name);
      Object.defineProperty(globalThis, name, {
        value: isMethod ? value.bind(window) : value,
        configurable: true,
      });
    }

// React only logs what an error boundary catches, and the picture would show the boundary's message.
console.error = (...parts) => {
  throw new Error(format(...parts));
};

const bundled: Partial<typeof import('../../src/web/startup/first-picture/renderPictures.ts')> = {};
compileFunction(workerData.code, ['require', 'exports'])(createRequire(import.meta.url), bundled);
parentPort?.postMessage(
  await bundled.renderPictures?.((path) => readFile(join(workerData.publicDir, path), 'utf8')),
);
