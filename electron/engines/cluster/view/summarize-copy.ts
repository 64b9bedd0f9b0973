import type { CopyFile } from '#broker/server'
import type { CopySummary } from '#contract/kafka/exact-copy'

const OLD_MASKING_NOTE =
  'Loupe 0.3.0 created this file, so it may expose more data than these lists show: the rest of a partly masked text, broken JSON, and unknown fields of Protobuf.'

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
    masking: masking && {
      ...masking,
      partlyMaskedFields: masking.partlyMaskedFields ?? [],
      keptNames: masking.keptNames ?? [],
      exceptFields: masking.exceptFields ?? null,
      masksNames: masking.masksNames ?? false,
    },
    notes:
      masking !== null && masking.partlyMaskedFields === undefined ? [...notes, OLD_MASKING_NOTE] : notes,
  }
}
