/** Bipartite matching: pairs each member of one union with a compatible member of another union. */

/** Maximum number of compared member pairs. In larger unions, only members with identical JSON are matched. */
const MAX_MEMBER_PAIRS = 100_000

/**
 * Returns the size of the largest matching, in which each member has at most one compatible partner. The keys are the
 * members' JSON text. Members with the same text are matched first, because most members of a new version are
 * unchanged.
 */
export function maximumMatching<Member>(
  previous: ReadonlyMap<string, Member>,
  next: ReadonlyMap<string, Member>,
  accepts: (previous: Member, next: Member) => boolean,
): number {
  const ownerByNext = new Map<string, string>()
  for (const [text, member] of previous) {
    const identicalMember = next.get(text)
    if (identicalMember !== undefined && accepts(member, identicalMember)) ownerByNext.set(text, text)
  }
  if (previous.size * next.size > MAX_MEMBER_PAIRS) return ownerByNext.size

  const candidates = new Map<string, readonly string[]>()
  const candidatesOf = (text: string, member: Member): readonly string[] => {
    const cachedCandidates = candidates.get(text)
    if (cachedCandidates !== undefined) return cachedCandidates
    const found = [...next].filter(([, candidate]) => accepts(member, candidate)).map(([name]) => name)
    candidates.set(text, found)
    return found
  }
  /** Finds a partner for a member. If necessary, reassigns other members (an augmenting path). */
  const assign = (text: string, visited: Set<string>): boolean => {
    const member = previous.get(text)
    if (member === undefined) return false
    for (const candidate of candidatesOf(text, member)) {
      if (visited.has(candidate)) continue
      visited.add(candidate)
      const owner = ownerByNext.get(candidate)
      if (owner !== undefined && !assign(owner, visited)) continue
      ownerByNext.set(candidate, text)
      return true
    }
    return false
  }
  for (const text of previous.keys()) {
    if (ownerByNext.get(text) !== text) assign(text, new Set())
  }
  return ownerByNext.size
}
