import { advice, type Caveat } from '#contract/caveat'
import type { Int64 } from '#contract/values'
import type { TopicRules } from '../../engines/write/index.ts'

export function listTimestampCaveats(rules: TopicRules, timestampMs: Int64 | null | undefined): Caveat[] {
  if (timestampMs === null || timestampMs === undefined || !rules.usesAppendTime) return []
  return [
    advice('The topic uses LogAppendTime, so the broker replaces the timestamp with its own.', 'ignored'),
  ]
}
