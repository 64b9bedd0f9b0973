import { formatNames } from '#broker/data'
import type { SendBackPlan } from '#contract/kafka/recovery'

const MAX_NAMED_TOPICS = 10

/** Says where and when a plan to send dead letters back has looked for newer records. */
export function describeSearch(
  { topics, atMs }: NonNullable<SendBackPlan['search']>,
  formatTime: (timeMs: number) => string,
): string {
  const names = formatNames(topics, { maxCount: MAX_NAMED_TOPICS })
  return `At ${formatTime(atMs)}, Loupe searched ${names} for newer records of these keys. It searches again before it writes, but cannot lock a topic.`
}
