/** Subject names with a context: `:.staging:orders-value`. Each context has its own subjects and schema ids. */

/** The context of subjects whose name contains no context. */
export const DEFAULT_CONTEXT = '.'

export interface QualifiedSubject {
  /** Starts with a dot. */
  readonly context: string
  /** Empty if the text names a whole context. */
  readonly name: string
}

export function parseSubject(text: string): QualifiedSubject {
  // Fast path: a request can parse thousands of names, and most have no context.
  if (!text.startsWith(':')) return { context: DEFAULT_CONTEXT, name: text }
  const match = /^:(\.[^:]*):(.*)$/s.exec(text)
  return match === null
    ? { context: DEFAULT_CONTEXT, name: text }
    : { context: match[1] ?? DEFAULT_CONTEXT, name: match[2] ?? '' }
}

/** Omits the default context, so that a subject always has the same name. */
export function normalizeSubject(text: string): string {
  const { context, name } = parseSubject(text)
  return context === DEFAULT_CONTEXT ? name : `:${context}:${name}`
}

/** Adds a context to a subject that does not name one. */
export function qualifySubject(subject: string, context: string): string {
  return normalizeSubject(parseSubject(subject).name === subject ? `:${context}:${subject}` : subject)
}

/** A reference without a context is in the context of `owner`, the subject that contains the reference. */
export function qualifyReferences<Reference extends { readonly subject: string }>(
  references: readonly Reference[],
  owner: string,
): Reference[] {
  const { context } = parseSubject(owner)
  return references.map((reference) => ({
    ...reference,
    subject: qualifySubject(reference.subject, context),
  }))
}
