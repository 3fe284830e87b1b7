/** True in all recent browsers. */
export function canDeflate(): boolean {
  try {
    return new CompressionStream('deflate-raw') !== null;
  } catch {
    return false;
  }
}

export async function deflate(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array<ArrayBuffer>> {
  const stream = new Blob([bytes]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

export type Deflate = (
  bytes: Uint8Array<ArrayBuffer>,
) => Uint8Array<ArrayBuffer> | Promise<Uint8Array<ArrayBuffer>>;

const MAX_STORED_BYTES = 0xffff;

/** Writes the same format in uncompressed blocks (RFC 1951, 3.2.4), for a closing page that cannot wait for a stream. */
export function deflateAtOnce(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const parts: Uint8Array[] = [];
  for (let at = 0; at <= bytes.length; at += MAX_STORED_BYTES) {
    const block = bytes.subarray(at, at + MAX_STORED_BYTES);
    const { length } = block;
    const isLast = length < MAX_STORED_BYTES;
    parts.push(Uint8Array.of(Number(isLast), length, length >> 8, ~length, ~length >> 8), block);
  }
  return joined(
    parts,
    parts.reduce((sum, part) => sum + part.length, 0),
  );
}

/**
 * Browsers inflate a whole chunk before yielding. One of this size expands to half a megabyte at
 * most.
 */
const INPUT_CHUNK_BYTES = 512;

export type InflateResult = Uint8Array | 'damaged' | 'too much';

/** Returns 'damaged' for invalid data and 'too much' if the output exceeds `max` bytes. */
export async function inflate(bytes: Uint8Array<ArrayBuffer>, max: number): Promise<InflateResult> {
  const { writable, readable } = new DecompressionStream('deflate-raw');
  const feeding = feed(writable.getWriter(), bytes);
  const inflated = await collect(readable.getReader(), max);
  await feeding;
  return inflated;
}

async function feed(
  writer: WritableStreamDefaultWriter<BufferSource>,
  bytes: Uint8Array<ArrayBuffer>,
): Promise<void> {
  try {
    for (let at = 0; at < bytes.length; at += INPUT_CHUNK_BYTES) {
      await writer.ready;
      await writer.write(bytes.subarray(at, at + INPUT_CHUNK_BYTES));
    }
    await writer.close();
  } catch {
    // The reader gets the same error and reports it.
  }
}

async function collect(
  reader: ReadableStreamDefaultReader<Uint8Array>,
  max: number,
): Promise<InflateResult> {
  const parts: Uint8Array[] = [];
  let length = 0;
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return joined(parts, length);
      length += value.length;
      if (length > max) {
        await reader.cancel();
        return 'too much';
      }
      parts.push(value);
    }
  } catch {
    return 'damaged';
  }
}

function joined(parts: readonly Uint8Array[], length: number): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
