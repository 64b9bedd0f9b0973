import { assert, MIB } from '../base/index.ts'
import { KafkaError } from './kafka-error.ts'
import type { BufferLease, BufferPool } from './values/buffer-pool.ts'

/**
 * Splits the bytes of a connection into frames. A frame is a 4-byte length, followed by the content.
 *
 * If one received chunk contains the whole frame, the frame is a slice of the chunk. Other frames are collected
 * in a buffer. The initial size of the buffer is at most `maxInitialBufferBytes`, and the size doubles whenever the
 * buffer is full. A client therefore cannot force a large allocation just by declaring a large length. The buffers can
 * come from a pool, because allocating memory for each large frame causes expensive garbage collections.
 */

/** Size of the length prefix. */
export const FRAME_PREFIX_BYTES = 4

const DEFAULT_MAX_INITIAL_BUFFER_BYTES = MIB

/** Options of a `FrameAssembler`. */
export interface FrameAssemblerOptions {
  /** Maximum size of a frame without the length prefix (`socket.request.max.bytes`). */
  readonly maxFrameBytes: number
  /** Memory pool for frames that are copied into a buffer. Default: a new buffer for each frame. */
  readonly pool?: BufferPool | undefined
  /** Maximum size of the buffer that is allocated when a frame begins. Default: 1 MiB. */
  readonly maxInitialBufferBytes?: number
  /** If true, a frame is never a slice of a chunk, so it stays valid when the chunk is overwritten. Default: false. */
  readonly copiesFrames?: boolean
}

/**
 * Receives a frame. Call `release` after the last use of the frame, to return its memory to the pool. `release`
 * is null if the frame does not use the pool.
 */
export type OnFrame = (frame: Buffer, release: (() => void) | null) => void

/** Splits a byte stream into frames. Does no I/O. */
export class FrameAssembler {
  /** Maximum size of a frame. A change applies to subsequent frames. */
  maxFrameBytes: number
  readonly #pool: BufferPool | null
  readonly #maxInitialBufferBytes: number
  readonly #copiesFrames: boolean
  readonly #prefix = Buffer.alloc(FRAME_PREFIX_BYTES)
  #receivedPrefixBytes = 0
  /** The buffer that collects the incomplete frame. Null between frames. */
  #body: Buffer | null = null
  #lease: BufferLease | null = null
  #receivedBodyBytes = 0
  #frameBytes = 0
  #failure: KafkaError | null = null

  constructor(options: FrameAssemblerOptions) {
    assert(options.maxFrameBytes > 0, 'the maximum frame size is positive')
    this.maxFrameBytes = options.maxFrameBytes
    this.#pool = options.pool ?? null
    this.#maxInitialBufferBytes = options.maxInitialBufferBytes ?? DEFAULT_MAX_INITIAL_BUFFER_BYTES
    this.#copiesFrames = options.copiesFrames ?? false
  }

  /** Number of bytes received so far for the incomplete frame. */
  get bufferedBytes(): number {
    return this.#receivedPrefixBytes + this.#receivedBodyBytes
  }

  /**
   * The unused part of the buffer for the incomplete frame, or null between frames. To avoid a copy, read from the
   * socket directly into this space, and then pass those bytes to `push` before any other chunk.
   */
  get freeSpace(): Buffer | null {
    return this.#body === null ? null : this.#bufferWithSpace(this.#body).subarray(this.#receivedBodyBytes)
  }

  /** Releases the buffer of an incomplete frame. Call this method when the stream ends. */
  end(): void {
    this.#lease?.release()
    this.#lease = null
    this.#body = null
    this.#receivedBodyBytes = 0
  }

  /**
   * Calls `onFrame` for each complete frame, in order. A frame may be a slice of `chunk`, so the callback must copy any
   * bytes that it needs later.
   * @throws KafkaError INVALID_REQUEST for an invalid length. Every later call throws the same error.
   */
  push(chunk: Buffer, onFrame: OnFrame): void {
    if (this.#failure !== null) throw this.#failure
    let position = 0
    while (position < chunk.length) {
      if (this.#body !== null) {
        position += this.#collectBody(this.#body, chunk, position)
        this.#emitIfComplete(onFrame)
        continue
      }
      if (
        !this.#copiesFrames &&
        this.#receivedPrefixBytes === 0 &&
        chunk.length - position >= FRAME_PREFIX_BYTES
      ) {
        const frameBytes = this.#checkLength(chunk.readInt32BE(position))
        position += FRAME_PREFIX_BYTES
        if (chunk.length - position >= frameBytes) {
          onFrame(chunk.subarray(position, position + frameBytes), null)
          position += frameBytes
        } else this.#beginFrame(frameBytes)
        continue
      }
      position = this.#readPrefix(chunk, position, onFrame)
    }
  }

  /** Collects a length prefix, which can be split across chunks. Begins a new frame when the prefix is complete. */
  #readPrefix(chunk: Buffer, start: number, onFrame: OnFrame): number {
    const copiedBytes = chunk.copy(this.#prefix, this.#receivedPrefixBytes, start)
    this.#receivedPrefixBytes += copiedBytes
    if (this.#receivedPrefixBytes === FRAME_PREFIX_BYTES) {
      this.#receivedPrefixBytes = 0
      this.#beginFrame(this.#checkLength(this.#prefix.readInt32BE(0)))
      this.#emitIfComplete(onFrame)
    }
    return start + copiedBytes
  }

  #beginFrame(frameBytes: number): void {
    this.#frameBytes = frameBytes
    this.#receivedBodyBytes = 0
    this.#lease = this.#pool?.lease() ?? null
    this.#body = this.#allocate(Math.min(frameBytes, this.#maxInitialBufferBytes))
  }

  #allocate(sizeBytes: number): Buffer {
    return this.#lease?.allocate(sizeBytes) ?? Buffer.allocUnsafeSlow(sizeBytes)
  }

  /** Returns the buffer of the incomplete frame, after enlarging it if it is full. */
  #bufferWithSpace(body: Buffer): Buffer {
    if (this.#receivedBodyBytes < body.length) return body
    const largerBuffer = this.#allocate(Math.min(this.#frameBytes, 2 * body.length))
    body.copy(largerBuffer)
    this.#body = largerBuffer
    return largerBuffer
  }

  #collectBody(body: Buffer, chunk: Buffer, start: number): number {
    const bodyBuffer = this.#bufferWithSpace(body)
    const isAlreadyInBuffer =
      chunk.buffer === bodyBuffer.buffer &&
      chunk.byteOffset + start === bodyBuffer.byteOffset + this.#receivedBodyBytes
    const copiedBytes = isAlreadyInBuffer
      ? chunk.length - start
      : chunk.copy(bodyBuffer, this.#receivedBodyBytes, start)
    this.#receivedBodyBytes += copiedBytes
    assert(copiedBytes > 0, 'each step collects at least one byte')
    assert(this.#receivedBodyBytes <= bodyBuffer.length, 'the received bytes fit into the buffer')
    return copiedBytes
  }

  #emitIfComplete(onFrame: OnFrame): void {
    const frame = this.#body
    const lease = this.#lease
    if (frame === null || this.#receivedBodyBytes !== this.#frameBytes) return
    this.#body = null
    this.#lease = null
    this.#receivedBodyBytes = 0
    onFrame(frame, lease?.release ?? null)
  }

  #checkLength(frameBytes: number): number {
    if (frameBytes >= 0 && frameBytes <= this.maxFrameBytes) return frameBytes
    // A record of TLS starts with its type, an alert or a handshake, and the major version 3.
    const isTls = [0x1503, 0x1603].includes(frameBytes >>> 16)
    this.#failure = new KafkaError(
      'INVALID_REQUEST',
      isTls
        ? 'The other side uses TLS. Set security.protocol to SSL or SASL_SSL on the client.'
        : `The frame length is ${frameBytes} bytes; 0 to ${this.maxFrameBytes} are allowed.`,
    )
    throw this.#failure
  }
}

/** Adds the length prefix to a frame that consists of `chunks`. */
export function withLengthPrefix(chunks: readonly Uint8Array[]): Uint8Array[] {
  let sizeBytes = 0
  for (const chunk of chunks) sizeBytes += chunk.length
  const prefix = Buffer.allocUnsafe(FRAME_PREFIX_BYTES)
  prefix.writeInt32BE(sizeBytes)
  return [prefix, ...chunks]
}
