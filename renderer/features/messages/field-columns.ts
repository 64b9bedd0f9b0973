/** Stores which JSON fields the user has added as columns to a topic's record table. */
import { useCallback, useState } from 'react'
import { z } from 'zod'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { readStored, writeStored } from '../../lib/local-store.ts'

const MAX_COLUMNS = 20

const Paths = z.array(z.array(z.string()).min(1)).max(MAX_COLUMNS)

export type FieldPath = readonly string[]

export interface FieldColumns {
  readonly paths: readonly FieldPath[]
  readonly add: (path: FieldPath) => void
  readonly remove: (path: FieldPath) => void
}

export function useFieldColumns(topic: string): FieldColumns {
  const key = `columns.${useConnectionId()}.${topic}`
  const [paths, setPaths] = useState(() => readStored(key, parsePaths) ?? [])
  const set = useCallback(
    (change: (current: readonly FieldPath[]) => readonly FieldPath[]) =>
      setPaths((current) => {
        const next = change(current)
        writeStored(key, next.length === 0 ? undefined : next)
        return next
      }),
    [key],
  )
  return {
    paths,
    add: useCallback(
      (path) =>
        set((current) =>
          current.some((one) => isSamePath(one, path)) ? current : [...current, path].slice(-MAX_COLUMNS),
        ),
      [set],
    ),
    remove: useCallback((path) => set((current) => current.filter((one) => !isSamePath(one, path))), [set]),
  }
}

export function isSamePath(left: FieldPath, right: FieldPath): boolean {
  return left.length === right.length && left.every((name, index) => name === right[index])
}

function parsePaths(stored: unknown): readonly FieldPath[] | null {
  const parsed = Paths.safeParse(stored)
  return parsed.success ? parsed.data : null
}
