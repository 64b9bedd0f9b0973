import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { caseCount, pickSeed } from '../testing/case-counts.ts'
import { FrameAssembler, withLengthPrefix } from './frame.ts'
import { KafkaError } from './kafka-error.ts'
import { BufferPool } from './values/buffer-pool.ts'

const MAX_FRAME_BYTES = 8 * 1024 * 1024

function assembleFrames(chunks: readonly Buffer[], maxFrameBytes = MAX_FRAME_BYTES): Buffer[] {
  const assembler = new FrameAssembler({ maxFrameBytes })
  const frames: Buffer[] = []
  for (const chunk of chunks) assembler.push(chunk, (frame) => frames.push(Buffer.from(frame)))
  return frames
}

describe('FrameAssembler', () => {
  it('returns the same frames regardless of how the stream is split into chunks', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.uint8Array({ maxLength: 30 }), { maxLength: 6 }),
        fc.array(fc.nat({ max: 9 }), { minLength: 1, maxLength: 200 }),
        (bodies, chunkSizes) => {
          const stream = Buffer.concat(bodies.flatMap((body) => withLengthPrefix([body])))
          const chunks: Buffer[] = []
          let position = 0
          for (const chunkSize of chunkSizes) {
            chunks.push(stream.subarray(position, position + chunkSize))
            position = Math.min(stream.length, position + chunkSize)
          }
          chunks.push(stream.subarray(position))
          expect(assembleFrames(chunks)).toEqual(bodies.map((body) => Buffer.from(body)))
        },
      ),
      { seed: pickSeed(11) },
    )
  })

  it('does not copy a frame that lies within one chunk', () => {
    const chunk = Buffer.concat(withLengthPrefix([Buffer.from('whole')]))
    const assembler = new FrameAssembler({ maxFrameBytes: MAX_FRAME_BYTES })
    assembler.push(chunk, (frame) => expect(frame.buffer).toBe(chunk.buffer))
    expect(assembler.bufferedBytes).toBe(0)
  })

  it('copies frames if `copiesFrames` is set, so that they stay valid when the chunk is overwritten', () => {
    const chunk = Buffer.concat([...withLengthPrefix([Buffer.from('first')]), ...withLengthPrefix([])])
    const receivedFrames: Buffer[] = []
    new FrameAssembler({ maxFrameBytes: MAX_FRAME_BYTES, copiesFrames: true }).push(chunk, (frame) =>
      receivedFrames.push(frame),
    )
    chunk.fill(0)
    expect(receivedFrames.map(String)).toEqual(['first', ''])
  })

  it('returns the same frames when data is read directly into `freeSpace`, and releases all memory', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.nat({ max: 3_000_000 }), { minLength: 1, maxLength: 5 }),
        fc.array(fc.integer({ min: 1, max: 400_000 }), { minLength: 1, maxLength: 60 }),
        (bodySizes, chunkSizes) => {
          const bodies = bodySizes.map((size, index) => Buffer.alloc(size, index + 1))
          const stream = Buffer.concat(bodies.flatMap((body) => withLengthPrefix([body])))
          const pool = new BufferPool()
          const assembler = new FrameAssembler({ maxFrameBytes: MAX_FRAME_BYTES, pool })
          let frameCount = 0
          for (let position = 0, round = 0; position < stream.length; round += 1) {
            const maxChunkBytes = chunkSizes[round % chunkSizes.length] ?? 1
            const readBuffer = assembler.freeSpace ?? Buffer.alloc(maxChunkBytes)
            const chunk = readBuffer.subarray(
              0,
              Math.min(maxChunkBytes, readBuffer.length, stream.length - position),
            )
            position += stream.copy(chunk, 0, position)
            assembler.push(chunk, (frame, release) => {
              expect(frame.equals(bodies[frameCount] ?? Buffer.alloc(0))).toBe(true)
              frameCount += 1
              release?.()
            })
          }
          expect(frameCount).toBe(bodies.length)
          expect(pool).toMatchObject({ openLeaseCount: 0, leasedBytes: 0 })
        },
      ),
      { seed: pickSeed(12), numRuns: caseCount(40) },
    )
  })

  it('releases the memory of an incomplete frame when the stream ends', () => {
    const pool = new BufferPool()
    const assembler = new FrameAssembler({ maxFrameBytes: MAX_FRAME_BYTES, pool })
    assembler.push(Buffer.concat(withLengthPrefix([Buffer.alloc(100_000)])).subarray(0, 50_000), () =>
      expect.unreachable(),
    )
    expect(pool.openLeaseCount).toBe(1)
    assembler.end()
    expect(pool).toMatchObject({ openLeaseCount: 0, leasedBytes: 0 })
    expect([assembler.freeSpace, assembler.bufferedBytes]).toEqual([null, 0])
  })

  it('returns a frame that is larger than the first allocation', () => {
    const body = Buffer.alloc(5 * 1024 * 1024)
    for (let index = 0; index < body.length; index += 997) body[index] = index & 0xff
    const stream = Buffer.concat(withLengthPrefix([body]))
    const chunks: Buffer[] = []
    for (let position = 0; position < stream.length; position += 65_536)
      chunks.push(stream.subarray(position, position + 65_536))
    const [frame] = assembleFrames(chunks)
    expect(frame?.equals(body)).toBe(true)
  })

  it('does not allocate the whole declared length before the data arrives', () => {
    const bytesBeforePush = process.memoryUsage().arrayBuffers
    const lengthPrefix = Buffer.alloc(5)
    lengthPrefix.writeInt32BE(100 * 1024 * 1024)
    const assembler = new FrameAssembler({ maxFrameBytes: 100 * 1024 * 1024 })
    assembler.push(lengthPrefix, () => expect.unreachable())
    expect(process.memoryUsage().arrayBuffers - bytesBeforePush).toBeLessThan(4 * 1024 * 1024)
    expect(assembler.bufferedBytes).toBe(1)
  })

  it.each([-1, -2_147_483_648, MAX_FRAME_BYTES + 1])(
    'throws for a frame length of %i, and again for every later chunk',
    (length) => {
      const lengthPrefix = Buffer.alloc(4)
      lengthPrefix.writeInt32BE(length)
      const assembler = new FrameAssembler({ maxFrameBytes: MAX_FRAME_BYTES })
      assembler.push(lengthPrefix.subarray(0, 3), () => expect.unreachable())
      expect(() => assembler.push(lengthPrefix.subarray(3), () => expect.unreachable())).toThrow(KafkaError)
      expect(() => assembler.push(Buffer.alloc(4), () => expect.unreachable())).toThrow(KafkaError)
    },
  )

  it('says that the other side uses TLS', () => {
    const alert = Buffer.from('15030300020250', 'hex')
    expect(() => assembleFrames([alert], MAX_FRAME_BYTES)).toThrow('uses TLS')
  })

  it('accepts a frame with the maximum size', () => {
    expect(assembleFrames([Buffer.concat(withLengthPrefix([Buffer.alloc(10)]))], 10)).toHaveLength(1)
  })
})
