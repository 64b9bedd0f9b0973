/** Applies `sasl.kerberos.principal.to.local.rules`. Source: KerberosShortNamer. */
import { JavaRegex } from '../../data/serde/index.ts'
import { KafkaError } from '../../protocol/index.ts'

/** Takes the realm and the parts of a principal, and the broker's realm. Returns the user name, or null. */
export type NameRule = (parts: readonly string[], ownRealm: string) => string | null

const RULE = /^RULE:\[(\d+):([^\]]*)\](?:\(([^)]*)\))?(?:s\/([^/]*)\/([^/]*)\/(g)?)?\/?([LU])?$/

/** The first rule that matches wins. @throws KafkaError INVALID_CONFIG. */
export function parseNameRules(texts: readonly string[]): NameRule {
  const rules = texts.map((text) => {
    try {
      return parseRule(text)
    } catch (cause) {
      throw new KafkaError(
        'INVALID_CONFIG',
        `sasl.kerberos.principal.to.local.rules has an invalid rule: ${text}`,
        { cause },
      )
    }
  })
  return (parts, ownRealm) => {
    const name = rules.map((rule) => rule(parts, ownRealm)).find((each) => each !== null)
    return name && !/[/@]/.test(name) ? name : null
  }
}

function parseRule(text: string): NameRule {
  if (text === 'DEFAULT') return ([realm, name = null], ownRealm) => (realm === ownRealm ? name : null)
  const [, count, format, filter = '.*', from, to = '', flags, letterCase] = RULE.exec(text) ?? []
  if (format === undefined) throw new SyntaxError('the rule has another form')
  const { whole } = new JavaRegex(filter)
  // Pattern cost: the broker runs the rules with `limitNameRule`.
  const pattern = from === undefined ? null : new RegExp(from, flags)
  return (parts) => {
    const base = format.replaceAll(/\$(\d+)/g, (_, index) => parts[Number(index)] ?? '')
    if (parts.length - 1 !== Number(count) || !whole.test(base)) return null
    const name = pattern === null ? base : base.replace(pattern, to)
    if (letterCase === 'L') return name.toLowerCase()
    return letterCase === 'U' ? name.toUpperCase() : name
  }
}
