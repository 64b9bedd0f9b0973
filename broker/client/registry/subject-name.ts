/**
 * Parses and builds subject names that include a context, such as `:.staging:orders-value`. Each context has its own
 * subjects and schema ids.
 */

/** The context of subjects that have no context prefix. */
export const DEFAULT_CONTEXT = '.'

/** In each context, this hidden subject keeps the ids of the schemas that a reset of a test cluster has removed. */
export const RETIRED_SUBJECT = '__loupe_reset'

/** True for `RETIRED_SUBJECT`, and for a result of `formerSubjectOf`, in any context. */
export function isRetiredSubject(subject: string): boolean {
  return `${parseSubject(subject).name}.`.startsWith(`${RETIRED_SUBJECT}.`)
}

/** Returns the hidden subject that keeps the versions of `subject` to which other schemas referred before a reset. */
export function formerSubjectOf(subject: string): string {
  const { context, name } = parseSubject(subject)
  return qualifySubject(`${RETIRED_SUBJECT}.${name}`, context)
}

/** A subject name, split into its context and its name within that context. */
export interface QualifiedSubject {
  /** The context name, which always starts with a dot. */
  readonly context: string
  /**
   * The subject name without its context. It is empty if the parsed text contains only a context, such as `:.staging:`.
   */
  readonly name: string
}

/** Splits a subject name into context and name. A name without a prefix belongs to the default context. */
export function parseSubject(text: string): QualifiedSubject {
  // Fast path: a request can parse thousands of names, and most have no context.
  if (!text.startsWith(':')) return { context: DEFAULT_CONTEXT, name: text }
  const match = /^:(\.[^:]*):(.*)$/s.exec(text)
  return match === null
    ? { context: DEFAULT_CONTEXT, name: text }
    : { context: match[1] ?? DEFAULT_CONTEXT, name: match[2] ?? '' }
}

/** Returns the subjects with which the readers of a topic look up an id, that of the values first. */
export function listTopicSubjects(topic: string): readonly [string, string] {
  return [`${topic}-value`, `${topic}-key`]
}

/** Returns the topic in a name such as `orders-value`, `orders-shop.Order` or `:.staging:orders-value`, or null. */
export function findTopicOfSubject(subject: string): string | null {
  return /^(?::\.[^:]*:)?(.+)-[A-Za-z_][\w.]*$/s.exec(subject)?.[1] ?? null
}

/** True if `topic` contains `name` as whole words, as `east.orders` and `orders-dlq` contain `orders`. */
export function containsTopicName(topic: string, name: string): boolean {
  const toWords = (text: string) => `.${text.replace(/[-_]/g, '.')}.`
  return toWords(topic).includes(toWords(name))
}

/** Returns the context that a registry URL selects, or null. */
export function findUrlContext(url: string): string | null {
  const name = /\/contexts\/([^/,]+)\/?(?:,|$)/.exec(url)?.[1]
  return name === undefined ? null : `.${decodeURIComponent(name).replace(/^:?\.?|:$/g, '')}`
}

/** Removes an explicit default context from the name, so that each subject has one canonical name. */
export function normalizeSubject(text: string): string {
  const { context, name } = parseSubject(text)
  return context === DEFAULT_CONTEXT ? name : `:${context}:${name}`
}

/** Prefixes the subject with `context`, unless the subject already includes a context. */
export function qualifySubject(subject: string, context: string): string {
  return normalizeSubject(parseSubject(subject).name === subject ? `:${context}:${subject}` : subject)
}

/**
 * Adds the context of `referringSubject` to each reference that has no context. `referringSubject` is the subject whose
 * schema contains the references.
 */
export function qualifyReferences<Reference extends { readonly subject: string }>(
  references: readonly Reference[],
  referringSubject: string,
): Reference[] {
  const { context } = parseSubject(referringSubject)
  return references.map((reference) => ({
    ...reference,
    subject: qualifySubject(reference.subject, context),
  }))
}
