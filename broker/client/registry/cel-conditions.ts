/** Evaluates the CEL conditions of a data contract on the encoded payload, so all writers check what readers will see. */
import { type CelInput, CelScalar, celEnv, celMethod, isCelError, parse, plan } from '@bufbuild/cel'
import { strings } from '@bufbuild/cel/ext'
import { timestampNow } from '@bufbuild/protobuf/wkt'
import { z } from 'zod'
import { describeError } from '../../base/index.ts'
import { PayloadError } from '../../data/index.ts'
import type { SchemaText } from '../../data/serde/index.ts'
import { CEL_CORRECTIONS } from './cel-corrections.ts'
import { CEL_DECIMALS } from './cel-decimals.ts'
import { createMessageReader } from './cel-message.ts'

/** Confluent's additions to CEL. */
const TEXT_CHECKS = {
  isEmail: z.email({ pattern: z.regexes.html5Email }),
  isHostname: z.hostname(),
  isIpv4: z.ipv4(),
  isIpv6: z.ipv6(),
  isUri: z.url(),
  isUriRef: z.string().regex(/^([\w.~:/?#[\]@!$&'()*+,;=-]|%[\da-f]{2})*$/i),
  isUuid: z.guid(),
}

type Check = (payload: Buffer, ignoredNames: readonly string[]) => Buffer

const checks = new WeakMap<SchemaText, Check>()

/** Returns the check for the conditions of a schema. One that cannot be evaluated refuses the record too. */
export function compileConditions(
  schema: SchemaText,
  rules: readonly { readonly name: string; readonly condition?: string }[],
): Check {
  const cachedCheck = checks.get(schema)
  if (cachedCheck !== undefined) return cachedCheck
  const readMessage = createMessageReader(schema)
  const tests = rules.map(({ name, condition = '' }) => ({ name, condition, test: compile(condition) }))
  const check: Check = (payload, ignoredNames) => {
    const message = readMessage(payload)
    for (const { name, condition, test } of tests) {
      const result = ignoredNames.includes(name) || test(message)
      if (result === false) throw new PayloadError(`The record breaks the rule ${name}: ${condition}`)
      if (result !== true)
        throw new PayloadError(`The rule ${name} cannot be evaluated (${result}): ${condition}`)
    }
    return payload
  }
  checks.set(schema, check)
  return check
}

/** The result is a boolean, or the reason why there is none. In `GUARD; CONDITION`, a false guard lets the record pass. */
function compile(expression: string): (message: CelInput) => boolean | string {
  const methods = Object.entries(TEXT_CHECKS).map(([name, type]) =>
    celMethod(name, CelScalar.STRING, [], CelScalar.BOOL, function () {
      return type.safeParse(this).success
    }),
  )
  const [, guard = '', condition = expression] =
    /^((?:[^;'"]|'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")*);(.*)$/s.exec(expression) ?? []
  try {
    const evaluate = plan(
      celEnv({ funcs: [...strings, ...CEL_CORRECTIONS, ...CEL_DECIMALS, ...methods] }),
      parse(guard.trim() === '' ? condition : `(${guard}\n) ? (${condition}\n) : true`),
    )
    return (message) => {
      const result = evaluate({ message, now: timestampNow() })
      if (!isCelError(result)) return typeof result === 'boolean' ? result : 'the result is not true or false'
      // Other messages can quote a value, which masking may have to hide.
      return (
        /^(field not found|found no matching overload.*|unbound function.*|unresolved attribute)/.exec(
          result.message,
        )?.[0] ?? 'a value does not fit its operation'
      )
    }
  } catch (error) {
    return () => describeError(error)
  }
}
