import { beforeEach, expect, test, vi } from 'vitest';
import { createWorkerChecker } from './workerChecker.ts';

/** The real worker's script, in this thread. As in WebKit on a `file:` page, it cannot read blobs. */
const worker = {
  onmessage: null,
  postMessage(data) {
    const input = data.input?.map((file) => ({ ...file, blob: { size: file.blob.size } }));
    globalThis.onmessage({ data: input ? { ...data, input } : data });
  },
  terminate() {},
};
beforeEach(async () => {
  vi.stubGlobal('onmessage', null);
  vi.stubGlobal('postMessage', (data) => worker.onmessage?.({ data }));
  vi.resetModules();
  await import('#coursework/lab-checker/worker/worker');
});

const read = (blobs) =>
  createWorkerChecker(() => worker).run('read', blobs, { signal: new AbortController().signal });

test('the worker gets every file from the page, in as many chunks as it takes', {
  tags: ['slow'],
}, async () => {
  const long = Array.from({ length: 30_000 }, (_, i) => `line ${i} ${'é'.repeat(30)}\n`).join('');
  const texts = [long, '', 'short\n'];
  const { files } = await read(texts.map((text, i) => ({ name: `${i}`, blob: new Blob([text]) })));
  expect(files.map(({ text }, i) => text === texts[i])).toEqual([true, true, true]);
});

test('a file that the page cannot read is named', async () => {
  const slice = () => ({ arrayBuffer: () => Promise.reject(new Error('it is gone')) });
  expect(await read([{ name: 'a.log', blob: { size: 9, slice } }])).toMatchObject({
    ok: false,
    file: 'a.log',
    reason: 'cannot be read: it is gone',
  });
});
