/** Bipartite matching: matches the members of an old union with compatible members of a new union. */

/** If the number of possible member pairs exceeds this limit, only members with identical JSON are matched. */
const MAX_MEMBER_PAIRS = 100_000

/**
 * Returns the size of the largest matching, in which each member has at most one compatible partner. The keys of both
 * maps are the JSON texts of the members. Members with the same text are matched first, because most members of a new
 * version are unchanged.
 */
export function maximumMatchingSize<Member>(
  previous: ReadonlyMap<string, Member>,
  next: ReadonlyMap<string, Member>,
  accepts: (previous: Member, next: Member) => boolean,
): number {
  const previousPartnerByNext = new Map<string, string>()
  for (const [text, member] of previous) {
    const identicalMember = next.get(text)
    if (identicalMember !== undefined && accepts(member, identicalMember))
      previousPartnerByNext.set(text, text)
  }
  if (previous.size * next.size > MAX_MEMBER_PAIRS) return previousPartnerByNext.size

  const candidates = new Map<string, readonly string[]>()
  const findCandidates = (text: string, member: Member): readonly string[] => {
    const cachedCandidates = candidates.get(text)
    if (cachedCandidates !== undefined) return cachedCandidates
    const compatibleMembers = [...next]
      .filter(([, candidate]) => accepts(member, candidate))
      .map(([candidateText]) => candidateText)
    candidates.set(text, compatibleMembers)
    return compatibleMembers
  }
  /** Finds a partner for a member. If necessary, reassigns other members (an augmenting path). */
  const findPartner = (text: string, visitedCandidates: Set<string>): boolean => {
    const member = previous.get(text)
    if (member === undefined) return false
    for (const candidate of findCandidates(text, member)) {
      if (visitedCandidates.has(candidate)) continue
      visitedCandidates.add(candidate)
      const currentPartner = previousPartnerByNext.get(candidate)
      if (currentPartner !== undefined && !findPartner(currentPartner, visitedCandidates)) continue
      previousPartnerByNext.set(candidate, text)
      return true
    }
    return false
  }
  for (const text of previous.keys()) {
    if (previousPartnerByNext.get(text) !== text) findPartner(text, new Set())
  }
  return previousPartnerByNext.size
}
