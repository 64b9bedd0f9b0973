/** Reads the value of `sasl.jaas.config`. Source: Kafka's JaasConfig. */
import { QUOTED, unescapeJaasString } from './escapes.ts'

const TOKEN = new RegExp(String.raw`//.*|/\*[^]*?(?:\*/|$)|(?<!\\)(?:${QUOTED})|[=;"']|[^\s=;"']+`, 'g')

/** Returns the options of the first login module, or null if its quotes do not match. */
export function readJaasOptions(config: string): ReadonlyMap<string, string> | null {
  const allTokens = (config.match(TOKEN) ?? []).filter((token) => !/^\/[/*]/.test(token))
  const end = allTokens.indexOf(';')
  // The module and its control flag come before the first option.
  const tokens = allTokens.slice(Math.max(0, allTokens.indexOf('=') - 1), end < 0 ? undefined : end)
  const options = new Map<string, string>()
  if (!tokens.includes('=')) return options
  for (let index = 0; index < tokens.length; index += 3) {
    const [name = '', equalsSign, value] = tokens.slice(index, index + 3)
    if (equalsSign !== '=' || value === undefined || /^["']$/.test(value)) return null
    options.set(name, /^["']/.test(value) ? unescapeJaasString(value.slice(1, -1)) : value)
  }
  return options
}
