/**
 * Replaces the addresses of Kafka and its services in the texts of one container. A text for the override file never
 * contains the value of a variable, unless that value is only a list of addresses. It refers to the variable instead.
 */
import type { ComposeService } from '../compose-service.ts'
import type { ContainerAccess, DockerPlan } from './docker-plan.ts'

/** `nc` and similar programs take the port as the next word. */
const ADDRESS = /(https?:\/\/(?:[^\s/@]{1,200}@)?)?(?<![\w.-])([\w.-]{1,253})([: ])(\d{2,5})(?![\w.-]*\w)/g
const PLAIN_ADDRESS = /^(\w{1,30}:\/\/)?[\w.-]{1,253}:\d{2,5}(\/[\w/.-]*)?$/

interface Replacement {
  readonly start: number
  readonly end: number
  readonly text: string
  /** For the report, without a login. */
  readonly sentence: string
}

export class Redirector {
  /** The addresses of replaced services for which Loupe has no port. */
  readonly deadAddresses = new Set<string>()
  readonly #service: ComposeService
  readonly #plan: DockerPlan
  readonly #access: ContainerAccess
  readonly #aliases: ReadonlyMap<string, string>

  /** `aliases` gives the service behind each name that only this container has for it. */
  constructor(
    service: ComposeService,
    {
      plan,
      access,
      aliases,
    }: { plan: DockerPlan; access: ContainerAccess; aliases: ReadonlyMap<string, string> },
  ) {
    this.#service = service
    this.#plan = plan
    this.#access = access
    this.#aliases = aliases
  }

  isReplaced(host: string): boolean {
    const name = this.#aliases.get(host) ?? host
    return this.#plan.replacedServices.some(({ hostNames }) => hostNames.includes(name))
  }

  /** Returns Loupe's `HOST:PORT` for an address of the file. */
  findAddress(host: string, port: string): string | undefined {
    const target = this.#plan.targets.get(`${this.#aliases.get(host) ?? host}:${port}`)
    if (target === undefined) return undefined
    return typeof target === 'number'
      ? this.#access.brokers[target]
      : this.#access.urls[target]?.replace(/^\w+:\/\//, '')
  }

  /** Returns `OLD with NEW` for each address in the text. */
  listChanges(text: string): string[] {
    return [...new Set(this.#findReplacements(text).map(({ sentence }) => sentence))]
  }

  /** Returns the text with Loupe's addresses. `quote` is applied to the rest. */
  replace(text: string, quote = (rest: string) => rest): string {
    const replacements = this.#findReplacements(text)
    const parts = replacements.map(
      (each, index) => quote(text.slice(replacements[index - 1]?.end ?? 0, each.start)) + each.text,
    )
    return parts.join('') + quote(text.slice(replacements.at(-1)?.end ?? 0))
  }

  /**
   * Like `replace`, for a Compose file. Returns null if the result could reveal a secret. `isInherited` says that the
   * whole text comes from an `env_file` or from a variable.
   */
  toTemplate(text: string, { isInherited = false } = {}): string | null {
    if (isInherited) return this.#isAddressList(text) ? this.replace(text) : null
    // An item of a list of variables starts with its name.
    const variables = this.#service.substitutions
      .filter((each) => each.text.endsWith(text))
      .flatMap((each) => [...each.variables])
      .filter(([, value]) => value !== '')
      .toSorted(([, a], [, b]) => b.length - a.length)
    const replacements = this.#findReplacements(text)
    const isCut = (value: string) =>
      [...text.matchAll(new RegExp(RegExp.escape(value), 'g'))].some(({ index }) =>
        replacements.some(
          ({ start, end }) =>
            index < end && index + value.length > start && (index < start || index + value.length > end),
        ),
      )
    if (variables.some(([, value]) => isCut(value) && !this.#isAddressList(value))) return null
    // Pattern cost: the alternatives are literal texts.
    const pattern = new RegExp(
      [...variables.map(([, value]) => RegExp.escape(value)), String.raw`\$`].join('|'),
      'g',
    )
    let isSafe = true
    const template = this.replace(text, (rest) =>
      rest.replaceAll(pattern, (found) => {
        const [name] = variables.find(([, value]) => value === found) ?? []
        if (name === undefined) return '$$'
        // The override file does not see the variables of an included file.
        isSafe &&= this.#plan.variables.get(name) === found
        return `\${${name}}`
      }),
    )
    return isSafe ? template : null
  }

  #isAddressList(text: string): boolean {
    return this.replace(text)
      .split(/[\s,;"'[\]]+/)
      .every((item) => item === '' || PLAIN_ADDRESS.test(item))
  }

  #findReplacements(text: string): Replacement[] {
    return [...text.matchAll(ADDRESS)].flatMap((match) => {
      const [whole, scheme, host = '', separator = '', port = ''] = match
      const address = this.findAddress(host, port)
      if (address === undefined && separator === ':' && this.isReplaced(host))
        this.deadAddresses.add(`${host}:${port}`)
      if (address === undefined) return []
      return {
        start: match.index,
        end: match.index + whole.length,
        // Loupe's services use http, and ask for no login.
        text: (scheme === undefined ? '' : 'http://') + address.replace(':', separator),
        sentence: `${host}:${port} with ${address}`,
      }
    })
  }
}
