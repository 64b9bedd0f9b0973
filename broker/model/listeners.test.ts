import { describe, expect, it } from 'vitest'
import { Listeners } from './listeners.ts'

describe('Listeners', () => {
  it('calls the listeners in their order, until they are removed', () => {
    const listeners = new Listeners<[id: number]>()
    const { add } = listeners
    const calls: string[] = []
    const removeFirst = add((id) => calls.push(`first ${id}`))
    add((id) => calls.push(`second ${id}`))
    listeners.emit(1)
    removeFirst()
    listeners.emit(2)
    expect(calls).toEqual(['first 1', 'second 1', 'second 2'])
  })
})
