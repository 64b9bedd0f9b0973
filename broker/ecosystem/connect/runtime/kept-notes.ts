/**
 * The notes of connectors, as records in the status topic with a key that Java workers skip. Like its offsets, those of a source
 * outlast their connector, because a new one with its name continues its work.
 */
import type { Note } from '../tasks/task-messages.ts'
import type { WorkerParts } from './worker-parts.ts'

const toPrefix = (name: string) => `loupe-note-v1-${JSON.stringify(name)}-`

/** Returns the notes of a connector. */
export function readNotes({ topics: { statuses } }: WorkerParts, name: string): Note[] {
  const prefix = toPrefix(name)
  return statuses.keysAfter(prefix).map((key) => [key, statuses.entries.get(prefix + key) ?? null])
}

/** The note is readable at once. Resolves when Kafka has it. */
export function keepNote({ topics }: WorkerParts, name: string, [key, value]: Note): Promise<void> {
  return topics.statuses.set([[toPrefix(name) + key, value]])
}
