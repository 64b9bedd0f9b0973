/**
 * Writes large messages to the file descriptor of a socket. This avoids the buffering and the deferred callbacks of
 * Node's streams. The socket is non-blocking, so a write never waits for the peer.
 */
import fs from 'node:fs'
import type { Writable } from 'node:stream'
import { KIB } from '../../base/index.ts'

/** Smaller messages use the stream, which combines corked messages into one system call. */
export const MIN_DIRECT_WRITE_BYTES = 16 * KIB

/**
 * Writes as many bytes as the operating system accepts at once. `socket` must be a TCP socket without TLS.
 *
 * Writes nothing if the message is small, if the socket has queued bytes or is closed, or if the socket has no file
 * descriptor (on Windows). Node does not document `_handle.fd`. `node-network.test.ts` checks that it exists.
 * @returns the unsent bytes. The caller must write them to the stream.
 */
export function writeDirectly(socket: Writable, chunks: readonly Uint8Array[]): readonly Uint8Array[] {
  let sizeBytes = 0
  for (const chunk of chunks) sizeBytes += chunk.length
  if (sizeBytes < MIN_DIRECT_WRITE_BYTES || socket.writableLength > 0 || !socket.writable) return chunks
  // The cast is safe, because every field is optional.
  const descriptor = (socket as { _handle?: { fd?: number } | null })._handle?.fd ?? -1
  if (descriptor < 0) return chunks
  try {
    const sentBytes = fs.writevSync(descriptor, chunks)
    return sentBytes === sizeBytes ? [] : skipBytes(chunks, sentBytes)
  } catch {
    // The send buffer is full, or the connection has failed. The stream waits for space or reports the failure.
    return chunks
  }
}

function skipBytes(chunks: readonly Uint8Array[], skippedBytes: number): Uint8Array[] {
  const remainingChunks: Uint8Array[] = []
  let position = 0
  for (const chunk of chunks) {
    if (position + chunk.length > skippedBytes)
      remainingChunks.push(chunk.subarray(Math.max(0, skippedBytes - position)))
    position += chunk.length
  }
  return remainingChunks
}
