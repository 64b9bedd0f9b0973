/** The form to which all pasted formats are converted. */

/**
 * Config names and values, in the order in which they appear in the text. After `readSections`, the names are in lower
 * case, with dots between their parts.
 */
export type ConfigEntries = readonly (readonly [name: string, value: string])[]

/** Settings that belong together: a Spring profile, a Compose service or a command. `label` can be empty. */
export interface ConfigSection {
  /** The settings in the items of lists that hold no clusters, such as a list of Connect workers. They are only named. */
  readonly nestedNames?: readonly string[]
  readonly label: string
  readonly entries: ConfigEntries
}

/** Stands in a value for a variable or placeholder whose value is not in the text. */
export const UNRESOLVED = '\ufffc'

/** Each profile or client inherits the common settings, so the work grows with the product of their numbers. */
const MAX_HEIRS = 200

/** @throws SyntaxError if a text has too many profiles, or clients with their own bootstrap servers. */
export function checkHeirCount(count: number): void {
  if (count > MAX_HEIRS)
    throw new SyntaxError(
      `This text contains more than ${MAX_HEIRS} profiles or clients. Paste only one of them.`,
    )
}

/** The end of a security setting as .NET names it. */
const CAMEL_CASE_SETTING =
  /(?<=^|[._:])(?:[Ss]asl|[Ss]sl|[Ss]ecurity|[Ee]nableS(?:sl|asl)|[Hh]ttps|[Bb]asicAuth|[Bb]earerAuth)[A-Z][A-Za-z]+$/

/** Converts names such as `SASL_MECHANISM`, `SaslMechanism` and `sasl-mechanism` to the form `sasl.mechanism`. */
export function normalizeName(name: string): string {
  return name
    .trim()
    .replace(CAMEL_CASE_SETTING, (words) =>
      words.replace('OAuthBearer', 'Oauthbearer').replaceAll(/(?<=[a-z])(?=[A-Z])/g, '.'),
    )
    .toLowerCase()
    .replaceAll(/[_-]/g, '.')
}

/** Splits `name=value`. Returns an empty list for other text. */
export function splitPair(text: string): ConfigEntries {
  const [, name, value = ''] = /^([a-z_][\w.-]*)=(.*)$/is.exec(text) ?? []
  return name === undefined ? [] : [[name, value]]
}

/** Applies Spring's rule that a profile adds to the default settings, and overrides those with the same name. */
export function applyProfiles(sections: readonly ConfigSection[]): readonly ConfigSection[] {
  if (sections.every(({ label }) => label === '')) return sections
  const defaults = sections.filter(({ label }) => label === '').flatMap(({ entries }) => entries)
  const profiles = new Set(['', ...sections.map(({ label }) => label)])
  checkHeirCount(profiles.size - 1)
  return [...profiles].map((profile) => {
    const overrides = sections.filter(({ label }) => label === profile).flatMap(({ entries }) => entries)
    const valuesByName = new Map(
      [...defaults, ...overrides].map(([name, value]) => [normalizeName(name), value]),
    )
    return { label: profile || 'default', entries: [...valuesByName] }
  })
}

/** Returns the Spring profile for which a document applies, or an empty string. */
export function springProfileOf(entries: ConfigEntries): string {
  const profileNames = ['spring.config.activate.on.profile', 'spring.profiles']
  return entries.find(([name]) => profileNames.includes(normalizeName(name)))?.[1] ?? ''
}

/** The entry for the file that a command reads its settings from, as with `--command-config` or kcat's `-F`. */
export const CONFIG_FILE_ENTRY = 'command.config'
