const MAX_ALIKE_LINES = 3
const MAX_NOTES = 10

type Fields = Record<'kind' | 'severity' | 'client' | 'subject' | 'message' | 'evidence', string>

/** Most hints are about speed. A similar topic name is a hint only because it is a guess. */
export function canExplainFailure({ severity, kind }: Pick<Fields, 'severity' | 'kind'>): boolean {
  return severity !== 'hint' || kind === 'topic-typo'
}

/** Returns the lines for a failed test. */
export function describeNotes(notes: readonly string[]): string[] {
  const lines = notes.slice(0, MAX_NOTES).map((note) => `note: ${note}`)
  return notes.length > MAX_NOTES ? [...lines, `Notes left out: ${notes.length - MAX_NOTES}.`] : lines
}

/** A suite with a topic for each test repeats a finding many times. Unless it is serious, that takes one line. */
export function describeFindings(findings: readonly Fields[]): string[] {
  const newest = new Map(findings.map((each) => [`${each.kind} ${each.client} ${each.subject}`, each]))
  const sets = Map.groupBy(
    [...newest.values()],
    ({ kind, severity, client }) => `${kind} ${severity} ${client}`,
  )
  return [...sets.values()].flatMap((alike) => {
    const lines = alike.map(({ severity, message, evidence }) => `${severity}: ${message} ${evidence}`)
    if (lines.length <= MAX_ALIKE_LINES || alike[0]?.severity === 'serious') return lines
    return `${lines[0]} The same goes for ${alike[1]?.subject} and ${lines.length - 2} more.`
  })
}
