/**
 * Reusable memory for large requests and responses. For example, a fetch reads records into pooled buffers, and
 * releases the buffers after the socket has sent them. Allocating memory for each read would take more time than the
 * read itself, because of page faults and garbage collection.
 *
 * A buffer is either free or belongs to one open lease. Do not use it after its lease is released. Buffers are
 * not cleared: overwrite all bytes that you use. If a lease is never released, the garbage collector frees its
 * memory.
 */
import { assert, KIB, MIB } from '../../base/index.ts'

/** Maximum total size of the free buffers. The pool drops free buffers that exceed this limit. */
const DEFAULT_POOL_BYTES = 32 * MIB

/** Smaller buffers are not pooled, because pooling them saves no time. */
export const MIN_POOLED_BYTES = 16 * KIB

/** Larger buffers are not pooled. They are rare, and rounding their size up to a power of two wastes memory. */
export const MAX_POOLED_BYTES = 16 * MIB

/**
 * Returns a buffer of exactly `sizeBytes` bytes with uninitialized content. The caller overwrites the bytes that
 * it uses.
 */
export type Allocate = (sizeBytes: number) => Buffer

/** Allocates memory outside the pool. */
export const allocateUnpooled: Allocate = (sizeBytes) => Buffer.allocUnsafe(sizeBytes)

/** Tracks the buffers that one task allocates, so that the task can release them together. */
export interface BufferLease {
  readonly allocate: Allocate
  /** Returns all buffers to the pool. Call it exactly once, when no code uses the buffers any more. */
  readonly release: () => void
}

/** A pool of reusable buffers, grouped by size. All sizes are powers of two. */
export class BufferPool {
  readonly #limitBytes: number
  /** Free buffers by size. The last entry belongs to the most recently used size. */
  readonly #freeBuffersBySize = new Map<number, Buffer[]>()
  #freeBytes = 0
  #leasedBytes = 0
  #openLeaseCount = 0

  constructor(limitBytes = DEFAULT_POOL_BYTES) {
    assert(limitBytes >= 0, 'the limit of a pool is not negative', { limitBytes })
    this.#limitBytes = limitBytes
  }

  /** Total size of the free buffers. */
  get freeBytes(): number {
    return this.#freeBytes
  }

  /** Total size of the buffers in open leases, pooled or not. */
  get leasedBytes(): number {
    return this.#leasedBytes
  }

  get openLeaseCount(): number {
    return this.#openLeaseCount
  }

  lease(): BufferLease {
    const buffers: Buffer[] = []
    let unpooledBytes = 0
    let isOpen = true
    this.#openLeaseCount += 1
    return {
      allocate: (sizeBytes) => {
        assert(isOpen, 'a lease is not used after its release')
        if (sizeBytes < MIN_POOLED_BYTES || sizeBytes > MAX_POOLED_BYTES) {
          unpooledBytes += sizeBytes
          this.#leasedBytes += sizeBytes
          return allocateUnpooled(sizeBytes)
        }
        const buffer = this.#takeBuffer(roundUpToPowerOfTwo(sizeBytes))
        buffers.push(buffer)
        return sizeBytes === buffer.length ? buffer : buffer.subarray(0, sizeBytes)
      },
      release: () => {
        assert(isOpen, 'a lease is released only once')
        isOpen = false
        this.#openLeaseCount -= 1
        this.#leasedBytes -= unpooledBytes
        for (const buffer of buffers) this.#returnBuffer(buffer)
      },
    }
  }

  #takeBuffer(sizeBytes: number): Buffer {
    this.#leasedBytes += sizeBytes
    const freeBuffers = this.#freeBuffersBySize.get(sizeBytes) ?? []
    this.#freeBuffersBySize.delete(sizeBytes)
    this.#freeBuffersBySize.set(sizeBytes, freeBuffers)
    const buffer = freeBuffers.pop()
    if (buffer === undefined) return Buffer.allocUnsafeSlow(sizeBytes)
    assert(buffer.length === sizeBytes, 'a free buffer is stored under its size')
    this.#freeBytes -= sizeBytes
    return buffer
  }

  #returnBuffer(buffer: Buffer): void {
    this.#leasedBytes -= buffer.length
    assert(this.#leasedBytes >= 0, 'the number of leased bytes is not negative')
    if (buffer.length > this.#limitBytes) return
    this.#freeBuffersBySize.get(buffer.length)?.push(buffer)
    this.#freeBytes += buffer.length
    this.#shrink()
    assert(this.#freeBytes <= this.#limitBytes, 'the free buffers are within the limit')
  }

  /** Drops free buffers until their total size is within the limit. Starts with the least recently used size. */
  #shrink(): void {
    for (const [sizeBytes, freeBuffers] of this.#freeBuffersBySize) {
      while (this.#freeBytes > this.#limitBytes && freeBuffers.pop() !== undefined)
        this.#freeBytes -= sizeBytes
      if (this.#freeBytes <= this.#limitBytes) return
    }
  }
}

/**
 * Returns the smallest power of two that is at least `sizeBytes`. `sizeBytes` must be between `MIN_POOLED_BYTES` and
 * `MAX_POOLED_BYTES`.
 */
function roundUpToPowerOfTwo(sizeBytes: number): number {
  return 2 ** (32 - Math.clz32(sizeBytes - 1))
}
