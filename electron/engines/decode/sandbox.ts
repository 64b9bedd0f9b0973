/**
 * Runs JavaScript that a user writes. The code has its own V8 context, which has no modules, `process`, network access
 * or `eval`. It receives only strings and numbers, so it cannot access objects of this process. The caller enforces a
 * time limit.
 */
import vm from 'node:vm'
import { AppError } from '#contract/errors'

type SandboxFunction = (...args: readonly (string | number | null)[]) => unknown

/**
 * Evaluates an expression whose value is a function. `name` is what error messages call the code.
 * @throws AppError with code `invalid-input` if the code is not valid JavaScript.
 */
export function compileInSandbox(
  expression: string,
  name: 'condition' | 'function' | 'decoder',
): SandboxFunction {
  const context = vm.createContext(Object.create(null), { codeGeneration: { strings: false, wasm: false } })
  // Nothing waits for a promise, and a rejected one would end the thread.
  const code = `'use strict'; delete globalThis.console; delete globalThis.Promise; ${expression}`
  try {
    // A failed dynamic import rejects with an error object from outside the sandbox, which would allow an escape. With
    // an escaped letter, the word stays valid in comments, strings and names, but V8 refuses it as a keyword.
    if (code.includes('import')) new vm.Script(code.replaceAll(/\bimport\b/g, String.raw`imp\u006frt`))
    // The cast is safe, because the callers wrap the user's code in a function.
    return vm.runInContext(code, context, { filename: `${name}.js`, timeout: 1_000 }) as SandboxFunction
  } catch (cause) {
    const message = getErrorMessage(cause)
    if (/escaped characters|^Cannot use .?import/.test(message))
      throw new AppError('invalid-input', `A ${name} cannot use import.`)
    throw new AppError('invalid-input', `The ${name} cannot be read: ${message}.`)
  }
}

/**
 * Refuses a condition or a function that would run without an error, but without its effect.
 * @throws AppError with code `invalid-input`.
 */
export function checkRunsAtOnce(source: string, name: 'condition' | 'function'): void {
  if (
    /^\s*(async\s*)?(function\b|([\w$]+|\([^()]*\))\s*=>)/.test(source) &&
    isValidScript(toExpression(source))
  )
    throw new AppError(
      'invalid-input',
      `Write only the body of the ${name}, without "function" or "=>". It can use key, value and headers.`,
    )
  // With an escaped letter, the word stays valid everywhere but as a keyword.
  const body = `() => { ${source}\n}`
  if (isValidScript(body) && !isValidScript(body.replaceAll(/\basync\b/g, String.raw`\u0061sync`)))
    throw new AppError('invalid-input', `A ${name} cannot be async, because Loupe does not wait for it.`)
}

/** Returns the source in parentheses, without the semicolon at its end. */
export function toExpression(source: string): string {
  return `(${source.trimEnd().replace(/;$/, '')}\n)`
}

/** Checks the syntax, and runs nothing. */
export function isValidScript(code: string): boolean {
  try {
    new vm.Script(code)
    return true
  } catch {
    return false // the caller needs no reason
  }
}

/** Errors thrown inside the sandbox fail `instanceof Error`, so this reads the `message` property directly. */
export function getErrorMessage(cause: unknown): string {
  const message: unknown = typeof cause === 'object' && cause !== null ? Reflect.get(cause, 'message') : cause
  return typeof message === 'string'
    ? message.slice(0, 500).replace(/\.$/, '')
    : 'it threw a value that is not an Error'
}
