/** Divides the resident memory of a process on Linux into parts that add up to it. */
import fs from 'node:fs'
import { assert } from '#broker/base/assert'
import { KIB, MIB } from '#broker/base/units'
import type { ThreadHeap } from './thread-heaps.ts'

/** glibc gives threads further arenas, each at a multiple of this size. */
const ARENA_BYTES = 64 * MIB
const MAPPING = /^([\da-f]+)-([\da-f]+) (\S+) \S+ \S+ \d+ *(.*)$[^]*?^Rss: +(\d+) kB/gm

/** Resident MB, by the kind of mapping. */
export type Mappings = Readonly<Record<'files' | 'malloc' | 'other', number>>

export function readMappings(pid: number | undefined): Mappings {
  const mappings = [...fs.readFileSync(`/proc/${pid}/smaps`, 'utf8').matchAll(MAPPING)].map(
    ([, start = '', end = '', rights, name = '', residentKib]) => ({
      start: Number.parseInt(start, 16),
      end: Number.parseInt(end, 16),
      isReserved: rights === '---p',
      name,
      residentMb: (Number(residentKib) * KIB) / 1e6,
    }),
  )
  const sizes = { files: 0, malloc: 0, other: 0 }
  for (const [index, { start, end, name, residentMb }] of mappings.entries()) {
    // The unused end of an arena is reserved. A page of V8 can have the same alignment by chance.
    const next = mappings[index + 1]
    const reservedEnd = next?.isReserved === true && next.start === end ? next.end : end
    const isArena = start % ARENA_BYTES === 0 && reservedEnd - start >= ARENA_BYTES
    sizes[name.startsWith('/') ? 'files' : name === '[heap]' || isArena ? 'malloc' : 'other'] += residentMb
  }
  return sizes
}

/** Returns MB by the name of the part. V8 knows its heaps, which the mappings do not tell from other memory. */
export function listResidentParts(
  { files, malloc, other }: Mappings,
  heaps: readonly ThreadHeap[],
): [name: string, sizeMb: number][] {
  const sum = (name: 'youngMb' | 'liveMb') => heaps.reduce((total, heap) => total + heap[name], 0)
  const rest = other - sum('youngMb') - sum('liveMb')
  assert(rest > 0, 'the heaps lie in the anonymous mappings', { rest })
  return [
    ['live objects and compiled code', sum('liveMb')],
    ['young generations', sum('youngMb')],
    ['garbage and free space in the old generations, and all other mappings', rest],
    ["malloc's arenas", malloc],
    ['files of Node and native libraries', files],
  ]
}
