import { describe, expect, it } from 'vitest'
import { AssertionError } from '../../base/assert.ts'
import { SeededRandom } from '../../base/random.ts'
import { KIB, MIB } from '../../base/units.ts'
import { pickSeed } from '../../testing/case-counts.ts'
import { BufferPool, MAX_POOLED_BYTES, MIN_POOLED_BYTES } from './buffer-pool.ts'

/** Leases a buffer, releases it, and returns its underlying `ArrayBuffer`. */
function allocateAndRelease(pool: BufferPool, sizeBytes: number): ArrayBufferLike {
  const lease = pool.lease()
  const memory = lease.allocate(sizeBytes).buffer
  lease.release()
  return memory
}

describe('BufferPool', () => {
  it('returns buffers of exactly the requested size', () => {
    const lease = new BufferPool().lease()
    for (const size of [
      0,
      1,
      MIN_POOLED_BYTES - 1,
      MIN_POOLED_BYTES,
      MIB - 1,
      MIB,
      MIB + 1,
      MAX_POOLED_BYTES + 1,
    ]) {
      expect(lease.allocate(size).length).toBe(size)
    }
  })

  it('reuses released memory for all sizes that round up to the same power of two', () => {
    const pool = new BufferPool()
    const firstMemory = allocateAndRelease(pool, MIB)
    expect(allocateAndRelease(pool, MIB)).toBe(firstMemory)
    expect(allocateAndRelease(pool, MIB / 2 + 1)).toBe(firstMemory)
    expect(allocateAndRelease(pool, MIB / 2)).not.toBe(firstMemory)
    expect(allocateAndRelease(pool, MIB + 1)).not.toBe(firstMemory)
  })

  it('never shares memory between two open leases', () => {
    const pool = new BufferPool()
    allocateAndRelease(pool, MIB)
    const [lease, otherLease] = [pool.lease(), pool.lease()]
    const buffers = new Set([
      lease.allocate(MIB).buffer,
      lease.allocate(MIB).buffer,
      otherLease.allocate(MIB).buffer,
    ])
    expect(buffers.size).toBe(3)
  })

  it('counts leased and free bytes', () => {
    const pool = new BufferPool()
    const lease = pool.lease()
    lease.allocate(MIB)
    lease.allocate(20 * KIB)
    lease.allocate(KIB)
    expect(pool).toMatchObject({ leasedBytes: MIB + 33 * KIB, freeBytes: 0, openLeaseCount: 1 })
    lease.release()
    expect(pool).toMatchObject({ leasedBytes: 0, freeBytes: MIB + 32 * KIB, openLeaseCount: 0 })
  })

  it('caches released buffers up to the pool limit, and evicts the least recently used buffer size first', () => {
    const pool = new BufferPool(2 * MIB)
    const lease = pool.lease()
    for (let count = 0; count < 64; count += 1) lease.allocate(32 * KIB)
    lease.release()
    expect(pool.freeBytes).toBe(2 * MIB)
    const firstMemory = allocateAndRelease(pool, 2 * MIB)
    expect(pool.freeBytes).toBe(2 * MIB)
    expect(allocateAndRelease(pool, 2 * MIB)).toBe(firstMemory)
  })

  it('does not cache a buffer that exceeds the pool limit or is outside the range of pooled sizes', () => {
    const pool = new BufferPool(MIB)
    for (const size of [2 * MIB, MIN_POOLED_BYTES - 1, MAX_POOLED_BYTES + 1]) allocateAndRelease(pool, size)
    expect(pool.freeBytes).toBe(0)
  })

  it('fails an assertion when a lease is released twice or used after its release', () => {
    const lease = new BufferPool().lease()
    lease.release()
    expect(() => lease.release()).toThrow(AssertionError)
    expect(() => lease.allocate(1)).toThrow(AssertionError)
  })

  it('never shares memory between open leases during many random allocations and releases', () => {
    const random = new SeededRandom(pickSeed(7))
    const pool = new BufferPool(4 * MIB)
    const openLeases: {
      readonly lease: ReturnType<BufferPool['lease']>
      readonly bytes: Buffer
      readonly fillByte: number
    }[] = []
    for (let step = 0; step < 3_000; step += 1) {
      if (openLeases.length < 12 && random.below(2) === 0) {
        const lease = pool.lease()
        const bytes = lease.allocate(1 + random.below(256 * KIB)).fill(step & 0xff)
        openLeases.push({ lease, bytes, fillByte: step & 0xff })
        continue
      }
      const [openLease] = openLeases.splice(random.below(Math.max(1, openLeases.length)), 1)
      if (openLease === undefined) continue
      expect([openLease.bytes[0], openLease.bytes.at(-1)]).toEqual([openLease.fillByte, openLease.fillByte])
      openLease.lease.release()
    }
    for (const { lease } of openLeases) lease.release()
    expect(pool.leasedBytes).toBe(0)
    expect(pool.freeBytes).toBeLessThanOrEqual(4 * MIB)
  })
})
