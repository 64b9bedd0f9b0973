import { advice, approximate, type Caveat } from '#contract/caveat'
import { formatDuration } from '#contract/logic/text/format-duration'
import type { Int64 } from '#contract/values'

/** Says what a topic does with a record that has this timestamp. Configs that the user may not read give no caveat. */
export function listTimestampCaveats(
  configs: Readonly<Record<string, string | null>>,
  { timestampMs, nowMs }: { readonly timestampMs: Int64 | null | undefined; readonly nowMs: number },
): Caveat[] {
  if (timestampMs === null || timestampMs === undefined) return []
  if (configs['message.timestamp.type'] === 'LogAppendTime')
    return [
      approximate(
        'ignored',
        'The topic has LogAppendTime, so the broker replaces the timestamp with its own.',
      ),
    ]
  const retentionMs = configs['cleanup.policy']?.includes('delete')
    ? Number(configs['retention.ms'] ?? -1)
    : -1
  if (retentionMs < 0 || Number(timestampMs) >= nowMs - retentionMs) return []
  const message = `The timestamp is older than the topic's retention of ${formatDuration(retentionMs)}, so the broker can delete the record within minutes.`
  return [advice(message, 'risk')]
}
