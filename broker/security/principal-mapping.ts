/**
 * Applies `ssl.principal.mapping.rules` to map the distinguished name of a client certificate to a user name. Example
 * config value: `RULE:^CN=(.*?),.*$/$1/L,DEFAULT`. Source: SslPrincipalMapper.
 */

import { assert, describeError } from '../base/index.ts'
import { JavaRegex } from '../data/serde/index.ts'
import { KafkaError } from '../protocol/index.ts'

/** Returns the user name, or null if no rule matches the distinguished name. */
export type PrincipalMapping = (distinguishedName: string) => string | null

type Rule = (distinguishedName: string) => string | null

/**
 * Matches one rule: `DEFAULT`, or `RULE:pattern/replacement/` with an optional L (lowercase) or U (uppercase). A
 * backslash escapes a slash.
 */
const RULE_PATTERN = /\s*(?:(DEFAULT)|RULE:((?:\\.|[^\\/])*)\/((?:\\.|[^\\/])*)\/([LU]?))\s*(?:,|$)/y

/** Parses the rules. @throws KafkaError INVALID_CONFIG. */
export function parsePrincipalMapping(text: string): PrincipalMapping {
  const rules: Rule[] = []
  for (let position = 0; position < text.length; position = RULE_PATTERN.lastIndex) {
    RULE_PATTERN.lastIndex = position
    const match = RULE_PATTERN.exec(text)
    if (match === null) {
      throw new KafkaError(
        'INVALID_CONFIG',
        `ssl.principal.mapping.rules has an invalid rule: ${text.slice(position)}`,
      )
    }
    const [, defaultKeyword, pattern = '', replacement = '', caseOption = ''] = match
    rules.push(defaultKeyword === undefined ? createRule(pattern, replacement, caseOption) : (name) => name)
  }
  return (distinguishedName) => {
    for (const rule of rules) {
      const name = rule(distinguishedName)
      if (name !== null) return name
    }
    return null
  }
}

/** Creates one mapping rule. @throws KafkaError INVALID_CONFIG for an invalid pattern or replacement. */
function createRule(pattern: string, replacement: string, caseOption: string): Rule {
  let expression: JavaRegex
  let template: string
  try {
    expression = new JavaRegex(pattern)
    // Pattern cost: it runs only on the empty text, which its first choice matches.
    const emptyMatch = new RegExp(`|${expression.whole.source}`, 'v').exec('')
    assert(emptyMatch !== null, 'an empty choice matches')
    // As in Kafka, a reference to a missing capture group is kept as literal text.
    template = replacement.replace(/\\.|\$(\d)/g, (token, index) =>
      Number(index) >= emptyMatch.length ? `\\${token}` : token,
    )
    expression.expand(emptyMatch, template) // fails at the start, instead of at a login
  } catch (cause) {
    throw new KafkaError(
      'INVALID_CONFIG',
      `Invalid rule in ssl.principal.mapping.rules: ${pattern}/${replacement}: ${describeError(cause)}`,
      { cause },
    )
  }
  return (distinguishedName) => {
    if (!expression.whole.test(distinguishedName)) return null
    const userName = expression.replaceAll(distinguishedName, template)
    if (caseOption === 'L') return userName.toLowerCase()
    return caseOption === 'U' ? userName.toUpperCase() : userName
  }
}
