/**
 * User functions. Each file is a script that calls `scalar`, `aggregate` or `table`. It runs in a context of its own, without Node's
 * modules, and every call has a time limit. The context is no security boundary: the files are trusted like any program of the user.
 */

import vm from 'node:vm'
import { fieldsOf } from '../../../base/index.ts'
import { quoteForeign } from '../../../data/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { containsType, type SqlType, type SqlValue } from '../types/sql-type.ts'
import { BUILT_IN_FUNCTIONS } from './function-registry.ts'
import type { Aggregation, Call, FunctionRegistry, SqlFunction, Variant } from './function-types.ts'
import { CALL_LIMIT_MS, createLimitedRunner } from './limited-runner.ts'
import { fromScript, listItems, toScript } from './script-values.ts'
import { fillPattern, parseParameters, parsePattern } from './signature.ts'

/** A file of user functions. */
export interface FunctionFile {
  readonly name: string
  readonly text: string
}

/** The built-in functions together with those of the files, and one message for each file that was left out. */
export interface LoadedFunctions {
  readonly functions: FunctionRegistry
  readonly problems: readonly string[]
}

type Declaration = Readonly<Record<string, unknown>>

/** Runs the files. A name that is declared several times has several variants. */
export function loadUserFunctions(files: readonly FunctionFile[]): LoadedFunctions {
  let functions = BUILT_IN_FUNCTIONS
  const problems: string[] = []
  for (const { name, text } of files) {
    const extended = new Map(functions)
    const declare = (kind: SqlFunction['kind']) => (declaration: Declaration) =>
      addFunction(extended, kind, declaration)
    try {
      const globals = { scalar: declare('scalar'), aggregate: declare('aggregate'), table: declare('table') }
      vm.runInNewContext(text, globals, {
        filename: name,
        timeout: CALL_LIMIT_MS,
        microtaskMode: 'afterEvaluate',
      })
      functions = extended
    } catch (error) {
      problems.push(`The functions of ${name} are not loaded: ${describeThrown(error)}`)
    }
  }
  return { functions, problems }
}

function addFunction(
  functions: Map<string, SqlFunction>,
  kind: SqlFunction['kind'],
  declaration: Declaration,
): void {
  const { name: givenName, parameters = '', returns, description = '' } = declaration
  if (
    typeof givenName !== 'string' ||
    !/^[a-z_]\w*$/i.test(givenName) ||
    typeof parameters !== 'string' ||
    typeof returns !== 'string' ||
    typeof description !== 'string'
  )
    throw new KsqlError(
      'A function needs a name of letters, digits and underscores, and its parameters and returns as text.',
    )
  const name = givenName.toUpperCase()
  const known = functions.get(name)
  if (BUILT_IN_FUNCTIONS.has(name) || (known !== undefined && known.kind !== kind))
    throw new KsqlError(`The name ${name} is taken.`)
  if (parseParameters(parameters).some(({ pattern }) => pattern.kind === 'lambda'))
    throw new KsqlError(`${name} cannot take a lambda.`)
  parsePattern(returns)
  for (const key of kind === 'aggregate' ? ['add', 'merge'] : ['run'])
    if (typeof declaration[key] !== 'function') throw new KsqlError(`${name} needs the function ${key}.`)
  const shared = { name, category: 'User functions', description: description || (known?.description ?? '') }
  const variant = <Code>(create: (call: Call) => Code): Variant<Code> => ({
    parameters,
    returns,
    acceptsNull: true,
    create,
  })
  if (kind === 'aggregate') {
    const added = variant((call) => createAggregation(name, declaration, call))
    functions.set(name, {
      ...shared,
      kind,
      variants: [...(known?.kind === kind ? known.variants : []), added],
    })
  } else if (kind === 'scalar') {
    const added = variant(({ types, resultType }) =>
      bind({ name, code: declaration['run'], types }, (result) => fromScript(result, resultType)),
    )
    functions.set(name, {
      ...shared,
      kind,
      variants: [...(known?.kind === kind ? known.variants : []), added],
    })
  } else {
    const added = variant(({ types, resultType }) =>
      bind({ name, code: declaration['run'], types }, (results) =>
        listItems(results).map((result) => fromScript(result, resultType)),
      ),
    )
    functions.set(name, {
      ...shared,
      kind,
      variants: [...(known?.kind === kind ? known.variants : []), added],
    })
  }
}

function createAggregation(name: string, declaration: Declaration, { types, resultType }: Call): Aggregation {
  const { state, initial, add, subtract, merge, result } = declaration
  const stateType = typeof state === 'string' ? fillPattern(parsePattern(state), new Map()) : resultType
  if (containsType(stateType, ({ kind }) => kind === 'NULL'))
    throw new KsqlError(`The state of ${name} needs a complete type.`)
  const step = (code: unknown, others: readonly SqlType[], returns = stateType) =>
    bind({ name, code, types: [stateType, ...others] }, (value) => fromScript(value, returns))
  return {
    stateType,
    initial: fromScript(initial, stateType),
    add: step(add, types),
    subtract: subtract === undefined ? undefined : step(subtract, types),
    merge: step(merge, [stateType]),
    result: step(result ?? ((value: unknown) => value), [], resultType),
  }
}

/** The result is read under the time limit too, because it can be a generator or have getters. */
function bind<Result>(
  {
    name,
    code,
    types,
  }: { readonly name: string; readonly code: unknown; readonly types: readonly SqlType[] },
  read: (result: unknown) => Result,
): (...values: SqlValue[]) => Result {
  const runLimited = createLimitedRunner(`The function ${name}`)
  return (...values) =>
    runLimited(() => {
      try {
        if (typeof code !== 'function') throw new KsqlError('Its code is not a function.')
        return read(
          Reflect.apply(
            code,
            undefined,
            types.map((type, index) => toScript(values[index] ?? null, type)),
          ),
        )
      } catch (cause) {
        throw new KsqlError(`${name} failed: ${quoteForeign(describeThrown(cause))}`, undefined, { cause })
      }
    })
}

/** The errors of another context fail `instanceof Error`. */
function describeThrown(error: unknown): string {
  const message: unknown = fieldsOf(error)['message'] ?? error
  return String(message)
}
