/**
 * What a connector has left out stays missing, so its warnings outlast restarts and the worker, until a user dismisses them.
 * Each is a record in the status topic, with a key that Java workers skip.
 */
import type { WorkerParts } from './worker-parts.ts'

const MAX_KEPT_WARNINGS = 100

/** Takes the place of a count, which ends with its run. */
export const SKIPPED_WARNING = 'An earlier run has skipped records after an error.'

const toPrefix = (name: string) => `loupe-warning-v1-${JSON.stringify(name)}-`

/** Returns the warnings of a connector, oldest first. */
export function readWarnings({ topics }: WorkerParts, name: string): string[] {
  return topics.statuses.keysAfter(toPrefix(name))
}

/** Does nothing in a worker without a REST API, where nobody could dismiss the warning. */
export async function keepWarning(
  parts: WorkerParts,
  { name, text }: { name: string; text: string },
): Promise<void> {
  const { statuses } = parts.topics
  const warnings = readWarnings(parts, name)
  if (parts.history === undefined || warnings.includes(text) || warnings.length >= MAX_KEPT_WARNINGS) return
  const entry = [toPrefix(name) + text, JSON.stringify({ timeMs: parts.clock.nowMs() })] as const
  await statuses.set([entry]).catch(() => null) // it stays in memory
}

/** Removes the warnings with an ending. */
export async function withdrawWarnings(
  parts: WorkerParts,
  { name, ending }: { name: string; ending: string },
): Promise<void> {
  const texts = readWarnings(parts, name).filter((text) => text.endsWith(ending))
  await parts.topics.statuses.set(texts.map((text) => [toPrefix(name) + text, null])).catch(() => null) // a user can dismiss them
}

/** Call it while no task runs, because a task gives each warning only once. */
export async function dismissWarnings(parts: WorkerParts, name: string): Promise<void> {
  const { statuses } = parts.topics
  await statuses.catchUp()
  await statuses.write(readWarnings(parts, name).map((text) => [toPrefix(name) + text, null]))
  await statuses.catchUp()
}
