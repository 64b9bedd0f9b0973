import { describe, expect, it } from 'vitest'
import { describeEvent } from './event-text.ts'

const partition = { topic: 'orders', partition: 3 }

describe('describeEvent', () => {
  it('includes the leader epoch when a partition gets a new leader or loses its leader', () => {
    expect(
      describeEvent({ kind: 'leader', ...partition, from: 2, to: 1, leaderEpoch: 9, afterMs: 1_600 }),
    ).toMatchObject({
      label: 'Elected',
      subject: 'orders-3',
      text: '2 → 1, epoch 9, after 1.6 s without a leader',
    })
    expect(
      describeEvent({ kind: 'leader', ...partition, from: 2, to: -1, leaderEpoch: 9, afterMs: null }),
    ).toMatchObject({
      tone: 'bad',
      text: '2 → none, epoch 9',
    })
  })

  it('reports whether the ISR shrank or expanded', () => {
    const isrChangeLabel = (from: number[], to: number[]) =>
      describeEvent({ kind: 'inSync', ...partition, from, to }).label
    expect(isrChangeLabel([1, 2], [1])).toBe('ISR shrunk')
    expect(isrChangeLabel([1], [1, 2])).toBe('ISR expanded')
    expect(isrChangeLabel([1], [2])).toBe('ISR changed')
  })
})
