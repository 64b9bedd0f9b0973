import type { MirrorProblem } from './mirror-problem.ts'

/** A topic of the target that gets records from two sources. */
export interface SharedTopic {
  readonly remoteTopic: string
  readonly sourceAliases: readonly [string, string]
  /** True if one of the mirrors commits group offsets on the target. */
  readonly syncsGroups: boolean
  readonly isCompacted: boolean
}

/** Returns no problem for a topic that only collects the records of both sources. */
export function checkSharedTopic({
  remoteTopic,
  sourceAliases,
  syncsGroups,
  isCompacted,
}: SharedTopic): MirrorProblem[] {
  if (!syncsGroups && !isCompacted) return []
  const effect = syncsGroups
    ? 'A group that fails over from one source can skip records of the other.'
    : 'With compaction, an older value of one source can replace a newer value of the other.'
  const text = `${remoteTopic} would get records from ${sourceAliases.join(' and ')}. ${effect}`
  return [
    {
      allowance: 'shared-topics',
      text,
      fix: 'Leave it out, or use prefixes and another alias for each source.',
    },
  ]
}
