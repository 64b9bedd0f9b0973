/**
 * Sends and receives the contract's `Bytes`, such as the lines of `loupe produce` and of a raw `consume`. A WebSocket carries
 * them as base64, and within one thread both sides share their memory.
 */
import type { Bytes } from '#contract/values'

/** JSON would otherwise have a number for each byte. */
export class SentBytes extends Uint8Array<ArrayBufferLike> {
  toJSON(): string {
    return receiveBytes(this).toString('base64')
  }
}

/** Returns bytes that any transport can send. They are not copied, so leave them unchanged while the receiver uses them. */
export function sendBytes(bytes: Bytes): Bytes {
  return typeof bytes === 'string' ? bytes : new SentBytes(bytes.buffer, bytes.byteOffset, bytes.length)
}

export function receiveBytes(bytes: Bytes): Buffer {
  return typeof bytes === 'string'
    ? Buffer.from(bytes, 'base64')
    : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
}
