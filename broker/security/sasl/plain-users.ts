/** The users of SASL/PLAIN in a JAAS config. Source: Kafka's PlainServerCallbackHandler. */
import { splitJaas } from '../../data/index.ts'

const USER_PREFIX = 'user_'

/** Returns the passwords by user name, from the options `user_NAME="PASSWORD"` of each PlainLoginModule. */
export function readPlainUsers(config: string): Record<string, string> {
  const tokens = splitJaas(config)
  let isPlain = false
  return Object.fromEntries(
    tokens.flatMap(({ text, value }, index) => {
      if (text === ';' || text.endsWith('.PlainLoginModule')) isPlain = text !== ';'
      const password = tokens[index + 1]?.text === '=' ? tokens[index + 2]?.value : undefined
      return isPlain && value.startsWith(USER_PREFIX) && password !== undefined
        ? [[value.slice(USER_PREFIX.length), password]]
        : []
    }),
  )
}
