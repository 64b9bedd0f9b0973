import { assert } from '../base/assert.ts'
import type { BufferLease, BufferPool } from '../base/buffer-pool.ts'
import { MIB } from '../base/units.ts'
import { KafkaError } from './kafka-error.ts'

/**
 * Frames on a connection: a length of four bytes, followed by the content.
 *
 * If one received chunk contains the whole frame, the frame is a slice of the chunk. Other frames are collected
 * in a buffer. The buffer has at most `firstBodyBytes` at first, and its size doubles when more data arrives.
 * A client therefore cannot reserve memory by declaring a large length. The buffers can come from a pool,
 * because allocating memory for each large frame causes expensive garbage collections.
 */

/** Size of the length prefix. */
export const FRAME_PREFIX_BYTES = 4

const DEFAULT_FIRST_BODY_BYTES = MIB

/** Limits of a connection. */
export interface FrameLimits {
  /** Maximum size of a frame without the length prefix (`socket.request.max.bytes`). */
  readonly maxFrameBytes: number
  /** Memory pool for collected frames. Default: a new buffer for each frame. */
  readonly pool?: BufferPool | undefined
  /** Maximum size of the buffer that is allocated when a frame begins. Default: 1 MiB. */
  readonly firstBodyBytes?: number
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
  /** Maximum size of the next frames. */
  maxFrameBytes: number
  readonly #pool: BufferPool | null
  readonly #firstBodyBytes: number
  readonly #copiesFrames: boolean
  readonly #prefix = Buffer.alloc(FRAME_PREFIX_BYTES)
  #prefixBytes = 0
  /** The incomplete frame and its received bytes. Null between frames. */
  #body: Buffer | null = null
  #lease: BufferLease | null = null
  #bodyBytes = 0
  #frameBytes = 0
  #failure: KafkaError | null = null

  constructor(limits: FrameLimits) {
    assert(limits.maxFrameBytes > 0, 'the maximum frame size is positive')
    this.maxFrameBytes = limits.maxFrameBytes
    this.#pool = limits.pool ?? null
    this.#firstBodyBytes = limits.firstBodyBytes ?? DEFAULT_FIRST_BODY_BYTES
    this.#copiesFrames = limits.copiesFrames ?? false
  }

  /** Number of received bytes of the incomplete frame. */
  get bufferedBytes(): number {
    return this.#prefixBytes + this.#bodyBytes
  }

  /**
   * The memory for the next bytes of an incomplete frame, or null between frames. Bytes that are read directly
   * into this memory are not copied. Pass those bytes to `push` before any other chunk.
   */
  get space(): Buffer | null {
    return this.#body === null ? null : this.#bufferWithSpace(this.#body).subarray(this.#bodyBytes)
  }

  /** Releases an incomplete frame after the end of the stream. */
  end(): void {
    this.#lease?.release()
    this.#lease = null
    this.#body = null
    this.#bodyBytes = 0
  }

  /**
   * Calls `onFrame` for each complete frame, in order. A frame may be a slice of `chunk`, so copy
   * the bytes that are used after the call.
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
      if (!this.#copiesFrames && this.#prefixBytes === 0 && chunk.length - position >= FRAME_PREFIX_BYTES) {
        const frameBytes = this.#checkLength(chunk.readInt32BE(position))
        position += FRAME_PREFIX_BYTES
        if (chunk.length - position >= frameBytes) {
          onFrame(chunk.subarray(position, position + frameBytes), null)
          position += frameBytes
        } else this.#begin(frameBytes)
        continue
      }
      position = this.#readPrefix(chunk, position, onFrame)
    }
  }

  /** Collects a length prefix, which can be split across chunks, and begins its frame. */
  #readPrefix(chunk: Buffer, start: number, onFrame: OnFrame): number {
    const copiedBytes = chunk.copy(this.#prefix, this.#prefixBytes, start)
    this.#prefixBytes += copiedBytes
    if (this.#prefixBytes === FRAME_PREFIX_BYTES) {
      this.#prefixBytes = 0
      this.#begin(this.#checkLength(this.#prefix.readInt32BE(0)))
      this.#emitIfComplete(onFrame)
    }
    return start + copiedBytes
  }

  #begin(frameBytes: number): void {
    this.#frameBytes = frameBytes
    this.#bodyBytes = 0
    this.#lease = this.#pool?.lease() ?? null
    this.#body = this.#allocate(Math.min(frameBytes, this.#firstBodyBytes))
  }

  #allocate(sizeBytes: number): Buffer {
    return this.#lease?.take(sizeBytes) ?? Buffer.allocUnsafeSlow(sizeBytes)
  }

  /** Returns the buffer of the frame. It has space for at least one more byte. */
  #bufferWithSpace(body: Buffer): Buffer {
    if (this.#bodyBytes < body.length) return body
    const largerBuffer = this.#allocate(Math.min(this.#frameBytes, 2 * body.length))
    body.copy(largerBuffer)
    this.#body = largerBuffer
    return largerBuffer
  }

  #collectBody(body: Buffer, chunk: Buffer, start: number): number {
    const target = this.#bufferWithSpace(body)
    const isInBuffer =
      chunk.buffer === target.buffer && chunk.byteOffset + start === target.byteOffset + this.#bodyBytes
    const copiedBytes = isInBuffer ? chunk.length - start : chunk.copy(target, this.#bodyBytes, start)
    this.#bodyBytes += copiedBytes
    assert(copiedBytes > 0, 'each step collects at least one byte')
    assert(this.#bodyBytes <= target.length, 'the received bytes fit into the buffer')
    return copiedBytes
  }

  #emitIfComplete(onFrame: OnFrame): void {
    const frame = this.#body
    const lease = this.#lease
    if (frame === null || this.#bodyBytes !== this.#frameBytes) return
    this.#body = null
    this.#lease = null
    this.#bodyBytes = 0
    onFrame(frame, lease?.release ?? null)
  }

  #checkLength(frameBytes: number): number {
    if (frameBytes >= 0 && frameBytes <= this.maxFrameBytes) return frameBytes
    this.#failure = new KafkaError(
      'INVALID_REQUEST',
      `The frame length is ${frameBytes} bytes; 0 to ${this.maxFrameBytes} are allowed.`,
    )
    throw this.#failure
  }
}

/** Adds the length prefix to a frame that consists of `chunks`. */
export function frameOf(chunks: readonly Uint8Array[]): Uint8Array[] {
  let sizeBytes = 0
  for (const chunk of chunks) sizeBytes += chunk.length
  const prefix = Buffer.allocUnsafe(FRAME_PREFIX_BYTES)
  prefix.writeInt32BE(sizeBytes)
  return [prefix, ...chunks]
}
