/**
 * Checks that no text crashes or freezes a parser. Work is the CPU time of this thread, and is only compared with the
 * work for a shorter text, so neither the speed nor the load of the machine decides.
 */
import process from 'node:process'
import vm from 'node:vm'
import { caseCount, pickSeed } from '../../testing/case-counts.ts'
import { isStackOverflow } from '../is-stack-overflow.ts'
import { SeededRandom } from '../random.ts'
import {
  expandRepeat,
  generateMutation,
  generateRepeat,
  PASTED_TEXTS,
  type Repeat,
} from './generate-texts.ts'

/** A parser, and what the fuzzer must know about it. */
export interface FuzzedParser {
  readonly parse: (text: string) => unknown
  /** Valid texts that together use the whole syntax. */
  readonly samples: readonly string[]
  /** The class with which the parser refuses a text. Without it, the parser must never throw. */
  readonly refusal?: new (
    ...args: never[]
  ) => Error
  /** The length of the long texts, for a parser that has a lower limit or is slow for each character. */
  readonly length?: number
  /** Repeats that every run checks: they have found a fault, or reach a limit. */
  readonly kept?: readonly Repeat[]
}

const MUTATION_COUNT = 400
/** Each timeout starts a thread, so short texts share one. */
const BATCH_TEXTS = 20
const REPEAT_COUNT = 40
const LONG_TEXT_CHARACTERS = 40_000
/** Linear work grows with the exponent 1, and quadratic work with 2. For ten times the text, this allows 40 times the work. */
const MAX_EXPONENT = 1.6
/** Less work is not compared: the CPU clock of a thread advances in steps of up to 16 ms. */
const MIN_WORK_MS = 80
/** Compilation and garbage collection add work at random, so a fault must show in each of these measurements. */
const MEASUREMENT_COUNT = 3
const HANG_MS = 5_000
const MAX_FAULTS = 3

/** Returns the faults of a parser, each with its text. */
export function fuzzParser(parser: FuzzedParser): string[] {
  const { samples, kept = [], length = LONG_TEXT_CHARACTERS } = parser
  const random = new SeededRandom(pickSeed())
  const mutations = Array.from({ length: caseCount(MUTATION_COUNT) }, () => generateMutation(samples, random))
  const repeats = Array.from({ length: caseCount(REPEAT_COUNT) }, () => generateRepeat(samples, random))
  const faults: string[] = []
  let input: string | Repeat = ''
  const attempt = (check: () => void) => {
    try {
      if (faults.length < MAX_FAULTS) check()
    } catch (error) {
      faults.push(`${String(error).slice(0, 200)} for ${JSON.stringify(input)}`)
    }
  }
  const texts = [...PASTED_TEXTS, ...mutations]
  attempt(() =>
    measureWorkMs(() => {
      for (input of samples) parser.parse(input)
    }),
  )
  for (let start = 0; start < texts.length; start += BATCH_TEXTS)
    attempt(() =>
      measureWorkMs(() => {
        for (input of texts.slice(start, start + BATCH_TEXTS)) parseOrRefuse(parser, input)
      }),
    )
  for (const repeat of [...kept, ...repeats]) {
    input = repeat
    attempt(() => checkGrowth(parser, repeat, length))
  }
  return faults
}

class ParserFault extends Error {}

function parseOrRefuse({ parse, refusal }: FuzzedParser, text: string): void {
  try {
    parse(text)
  } catch (error) {
    if (refusal === undefined || !(error instanceof refusal)) throw error
    // A parser can wrap a crash in its own class.
    if (isStackOverflow(error) || /^$|Cannot read properties|is not iterable/.test(error.message)) throw error
  }
}

/** A limit in the parser can make one step steep, so a fault needs two: from a tenth of `length`, and to four times it. */
function checkGrowth(parser: FuzzedParser, repeat: Repeat, length: number): void {
  const measure = (factor: number, runCount = 1) => {
    const text = expandRepeat(repeat, length * factor)
    const run = () => {
      for (let count = 0; count < runCount; count += 1) parseOrRefuse(parser, text)
    }
    return measureWorkMs(run) / runCount
  }
  let figures = ''
  for (let count = 0; count < MEASUREMENT_COUNT; count += 1) {
    const workMs = measure(1)
    if (workMs < MIN_WORK_MS) return
    const onceMs = measure(0.1)
    const shortMs = onceMs < MIN_WORK_MS ? measure(0.1, 10) : onceMs
    if (workMs < shortMs * 10 ** MAX_EXPONENT) return
    const longMs = measure(4)
    if (longMs < workMs * 4 ** MAX_EXPONENT) return
    figures = [shortMs, workMs, longMs].map((ms) => ms.toFixed(0)).join(', ')
  }
  throw new ParserFault(`${figures} ms of work for 1, 10 and 40 times the repeats`)
}

const RUNNER = new vm.Script('run()')
const context = vm.createContext()

/** The timeout of `vm` also ends a regular expression. It counts real time, so a thread that had to wait gets more. */
function measureWorkMs(run: () => void, timeoutMs = HANG_MS * 2): number {
  const start = process.threadCpuUsage()
  const readWorkMs = () => {
    const { user, system } = process.threadCpuUsage(start)
    return (user + system) / 1_000
  }
  try {
    RUNNER.runInContext(Object.assign(context, { run }), { timeout: timeoutMs })
    return readWorkMs()
  } catch (error) {
    if (!String(error).includes('Script execution timed out')) throw error
    if (readWorkMs() < HANG_MS) return measureWorkMs(run, timeoutMs * 2)
    throw new ParserFault(`No end after ${HANG_MS} ms of work`, { cause: error })
  }
}
