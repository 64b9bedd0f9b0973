/** Runs record filter conditions that a user writes in JavaScript. */

import { isStackOverflow } from '#broker/base'
import { quoteForeign, removeByteMarks } from '#broker/data'
import { FieldSelection } from '#broker/data/serde'
import type { RecordView } from '#broker/protocol'
import { AppError } from '#contract/errors'
import { readHeaderNumber } from '#logic/records/header-number'
import {
  checkRunsAtOnce,
  compileInSandbox,
  getErrorMessage,
  isValidScript,
  type PayloadPart,
  toExpression,
} from '../../decode/index.ts'
import { DecodedRecord } from '../decoded-record.ts'
import { checkCondition, mayKeepState } from './check-condition.ts'
import { createExactNumbersCode } from './exact-numbers.ts'
import { FieldReader } from './field-reader.ts'
import { MaskedView } from './masked-view.ts'
import type { RecordTest } from './record-filter.ts'
import { EXACT, makeOptional, rewriteCondition } from './rewrite-condition.ts'
import { parseJavaScript } from './syntax-tree.ts'

/**
 * Compiles an expression such as `value.total > 100`, or statements with a `return`. In the condition, `value` is the
 * record value as parsed JSON, or as text if it is not JSON.
 * @throws AppError with code `invalid-input` if the condition is not valid JavaScript.
 */
export function compilePredicate(source: string): RecordTest {
  const { test, keepsState } = compileOrRefuse(source)
  const usedParts: UsedParts = {
    usesKey: /\bkey\b/.test(source),
    usesValue: /\bvalue\b/.test(source),
    usesHeaders: /\bheaders\b/.test(source),
    value: new FieldReader({ part: 'value', selection: findUsedFields(source), hasDefaults: true }),
  }
  return {
    keepsState,
    matches: (record, partition) => {
      try {
        return test(...buildConditionArguments(record, partition, usedParts)) === true
      } catch (cause) {
        // A field access such as `value.total` throws a TypeError for a tombstone. In this case, the record does not
        // match.
        if (record.valueStart < 0 && isTypeError(cause)) return false
        const message = getErrorMessage(cause).replaceAll(REWRITTEN_CALL_PATTERN, '')
        const hint = message.startsWith('Cannot read properties of undefined')
          ? ' Use ?. after a field that may be missing.'
          : ''
        throw new AppError(
          'invalid-input',
          `The condition failed in partition ${partition} at offset ${record.offset}: ${quoteForeign(message)}.${hint}`,
        )
      }
    },
  }
}

/** V8 quotes the rewritten code in a message, but the user has not written these names. */
const REWRITTEN_CALL_PATTERN = new RegExp(`\\${EXACT}[.][^(]+`, 'g')

/** The parts of a record that a condition uses. Unused parts are not decoded. */
interface UsedParts {
  readonly usesKey: boolean
  readonly usesValue: boolean
  readonly usesHeaders: boolean
  /** Leaves out the fields that the condition does not read. */
  readonly value: FieldReader
}

type ConditionArguments = readonly [
  key: string | null,
  value: string | null,
  headers: string | null,
  partition: number,
  offset: number,
  timestamp: number,
]

function compileOrRefuse(source: string): ReturnType<typeof compileCondition> {
  try {
    return compileCondition(source)
  } catch (cause) {
    if (!isStackOverflow(cause)) throw cause
    throw new AppError(
      'invalid-input',
      'The condition is nested too deeply. Simplify it, for example with a list and includes().',
      { cause },
    )
  }
}

function compileCondition(source: string): {
  test: (...args: ConditionArguments) => unknown
  keepsState: boolean
} {
  checkRunsAtOnce(source, 'condition')
  // The word can also be in a string or a callback. Only the condition's own `return` is invalid in a script.
  const hasReturn = /\breturn\b/.test(source) && !isValidScript(source)
  const body = hasReturn ? source : `return ${toExpression(source)}`
  compileInSandbox(`() => { ${body}\n }`, 'condition') // V8 describes a syntax error better than the parser
  const tree = parseJavaScript(body)
  checkCondition(body, tree)
  // Like a database, a condition reads a field of null as no value. Only a record that needs this takes the second try.
  const optionalBody = makeOptional(body, tree)
  const hasRetry = optionalBody !== null && isValidScript(`'use strict'; () => { ${optionalBody}\n }`)
  const toTest = (code: string) =>
    `(key, value, headers, partition, offset, timestamp) => { ${rewriteCondition(code, parseJavaScript(code))}\n }`
  const wrapper = `(() => {
  const ${EXACT} = ${createExactNumbersCode()}
  const { parse } = JSON
  const tests = [${toTest(body)}, ${hasRetry ? toTest(optionalBody) : 'null'}]
  const valueOf = (text) => {
    try {
      const value = parse(text)
      return typeof value === 'string' ? text : value
    } catch {
      return text
    }
  }
  const run = (test, key, text, headers, partition, offset, timestamp) =>
    !!test(key, text && valueOf(text), headers && parse(headers), partition, offset, timestamp)
  return (...args) => {
    try {
      return run(tests[0], ...args)
    } catch (error) {
      const isTombstone = ${/\bvalue\b/.test(source)} && args[1] === null
      if (tests[1] === null || isTombstone || !/^Cannot read properties of null/.test(error?.message)) throw error
      return run(tests[1], ...args)
    }
  }
})()`
  return { test: compileInSandbox(wrapper, 'condition'), keepsState: mayKeepState(tree) }
}

/**
 * Matches each reference to `value` in a condition, and captures the fields that follow it. The chain ends before a name with
 * characters outside `\w`, such as `größe` or `total$`, and before the name of a method.
 */
const VALUE_REFERENCE_PATTERN =
  /\bvalue\b((?:\??\.[A-Za-z_]\w*(?![\w$\\\u0080-\uffff]|\s*(?:[(`]|\/[*/]|\?\.\s*[(/])))*)/g

/**
 * Returns the fields of `value` that a condition reads, such as `data` and its `total` in `value.data.total > 100`. Returns null
 * if the condition needs the whole value.
 */
function findUsedFields(source: string): FieldSelection | null {
  const wholeNames: string[] = []
  const outerNames: string[] = []
  for (const [, chain = ''] of source.matchAll(VALUE_REFERENCE_PATTERN)) {
    const names = chain.split(/\??\./).slice(1)
    const inheritedIndex = names.findIndex((name) => name in Object.prototype)
    if (inheritedIndex >= 0) names.length = inheritedIndex
    const lastName = names.pop()
    if (lastName === undefined) return null
    wholeNames.push(lastName)
    outerNames.push(...names)
  }
  return new FieldSelection({ wholeNames, outerNames, needsSchema: /\bschema\b/.test(source) })
}

function buildConditionArguments(
  record: RecordView,
  partition: number,
  usedParts: UsedParts,
): ConditionArguments {
  const decoded = record instanceof MaskedView ? record.original : record
  const toPlain = (part: PayloadPart, text: string | null = null) =>
    text !== null && decoded instanceof DecodedRecord && decoded.decoder.mayHaveByteMarks(part)
      ? removeByteMarks(text)
      : text
  return [
    usedParts.usesKey ? toPlain('key', record.key()?.toString('utf8')) : null,
    usedParts.usesValue
      ? toPlain('value', usedParts.value.read(record)?.replace(/^\ufeff(?=[{[])/, ''))
      : null,
    usedParts.usesHeaders ? headersAsJson(record) : null,
    partition,
    record.offset,
    Number(record.timestampMs),
  ]
}

/** Returns the headers as a JSON object. If a key repeats, its last value is used. */
function headersAsJson(record: RecordView): string {
  const entries = record
    .headers()
    .map(({ key, value }) => [key, readHeaderNumber(key, value) ?? value?.toString('utf8') ?? null] as const)
  return JSON.stringify(Object.fromEntries(entries))
}

function isTypeError(cause: unknown): boolean {
  return typeof cause === 'object' && cause !== null && Reflect.get(cause, 'name') === 'TypeError'
}
