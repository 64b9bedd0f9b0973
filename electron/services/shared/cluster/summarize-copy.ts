import type { CopyFile } from '#broker/node/copy-file'
import type { CopySummary } from '#contract/exact-copy'

/** Returns what the user is told about a `.loupe` file. */
export function summarizeCopy({ path, fileBytes, manifest }: CopyFile): CopySummary {
  const { createdAtMs, sourceName, group, focus, topics, registry, masking, notes } = manifest
  return {
    path,
    fileBytes,
    createdAtMs,
    sourceName,
    groupId: group?.id ?? null,
    focus,
    topics: topics.map(({ name }) => name),
    recordCount: topics
      .flatMap(({ partitions }) => partitions)
      .reduce((sum, each) => sum + each.recordCount, 0),
    schemaCount: registry.schemas.length,
    masking,
    notes,
  }
}
