/** Stores which JSON fields the user has added as columns to a topic's record table. */
import { useCallback, useState } from 'react'
import { z } from 'zod'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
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
  const storageKey = `columns.${useConnectionId()}.${topic}`
  const [paths, setPaths] = useState(() => readStored(storageKey, parsePaths) ?? [])
  const updatePaths = useCallback(
    (change: (current: readonly FieldPath[]) => readonly FieldPath[]) =>
      setPaths((current) => {
        const nextPaths = change(current)
        writeStored(storageKey, nextPaths.length === 0 ? undefined : nextPaths)
        return nextPaths
      }),
    [storageKey],
  )
  return {
    paths,
    add: useCallback(
      (path) =>
        updatePaths((current) =>
          current.some((existingPath) => isSamePath(existingPath, path))
            ? current
            : [...current, path].slice(-MAX_COLUMNS),
        ),
      [updatePaths],
    ),
    remove: useCallback(
      (path) => updatePaths((current) => current.filter((existingPath) => !isSamePath(existingPath, path))),
      [updatePaths],
    ),
  }
}

export function isSamePath(left: FieldPath, right: FieldPath): boolean {
  return left.length === right.length && left.every((name, index) => name === right[index])
}

function parsePaths(storedValue: unknown): readonly FieldPath[] | null {
  const parsed = Paths.safeParse(storedValue)
  return parsed.success ? parsed.data : null
}
