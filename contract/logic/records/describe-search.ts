import type { SendBackPlan } from '../../recovery.ts'

const MAX_NAMED_TOPICS = 10

/** Says where and when a plan to send dead letters back has looked for newer records. */
export function describeSearch(
  { topics, atMs }: NonNullable<SendBackPlan['search']>,
  formatTime: (timeMs: number) => string,
): string {
  const otherCount = topics.length - MAX_NAMED_TOPICS
  const names = new Intl.ListFormat('en').format([
    ...topics.slice(0, MAX_NAMED_TOPICS),
    ...(otherCount > 0 ? [`${otherCount} more`] : []),
  ])
  return `At ${formatTime(atMs)}, Loupe searched ${names} for newer records of these keys. It searches again before it writes, but cannot lock a topic.`
}
