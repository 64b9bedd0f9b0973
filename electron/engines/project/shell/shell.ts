/**
 * The state of a shell that Loupe evaluates. There is one run. Where it needs something that only a container knows, it
 * follows a guess, and all that depends on the guess carries a doubt: the name of that cause. The way that was not
 * guessed is walked too, but only to find what else is in doubt. None of its effects count.
 */
import type { AndOr, CompoundList, PipelineNode, Statement } from 'unbash'
import type { ComposeService } from '../compose-service.ts'

/** Stands for text that only a running container knows. No shell can store this character. */
export const UNKNOWN = '\0'

const MAX_STEPS = 50_000
export const MAX_DEPTH = 100
const MAX_TEXT_CHARACTERS = 1_000_000
/** Variables that an image or the shell itself sets. */
const IMAGE_VARIABLE =
  /^(PATH|HOME|HOSTNAME|USER|E?UID|LANG|S?RANDOM|SECONDS|EPOCH\w+|LINENO|PPID|OLDPWD|OPT(ARG|IND)|FUNCNAME|PIPESTATUS|OSTYPE|BASH\w*|(KAFKA|SCALA|APP)_VERSION|[$!_-])$/

export type Doubt = string | null

export interface Status {
  readonly code: number
  readonly doubt: Doubt
}

/** A variable, an option, a file or a pipe. A text is the item `0`. */
export interface Cell {
  /** Null if it is not set. */
  items: ReadonlyMap<string, string> | null
  doubt: Doubt
  isExported?: boolean
  isAssociative?: boolean
  isReadOnly?: boolean
}

/** A program that the script starts. */
export interface Call {
  readonly words: readonly string[]
  readonly doubt: Doubt
  /** False on a way that was not guessed. */
  readonly isTaken: boolean
  readonly isBackground: boolean
  /** That of the container, at the time of the call. */
  readonly missingFile: string | null
  /** The exported variables. */
  readonly environment: ReadonlyMap<string, string>
}

/** The default is a success, with an output that Loupe does not know. */
export interface Answer extends Partial<Status> {
  readonly output?: string
  readonly isEndless?: boolean
}

/** What all shells of a container share. */
export type Node = Statement | CompoundList | AndOr | PipelineNode

export interface Container {
  readonly service: ComposeService
  /** Returns null for a program whose effect Loupe does not know. */
  readonly answer: (call: Call) => Answer | null
  readonly run: (shell: Shell, nodes: readonly Node[]) => Status
  readonly files: Map<string, Cell>
  readonly writes: { readonly cell: Cell; readonly before: Cell['items'] }[]
  /** What the shell has not understood. It can hide any command. */
  readonly gaps: Set<string>
  /** Not null if a job in the background may have failed. */
  jobDoubt: Doubt
  /** The first file that a test has not found in a mounted folder. In Docker, an earlier run may have left it there. */
  missingFile: string | null
  stepCount: number
  depth: number
}

type JumpKind = 'exit' | 'return' | 'break' | 'continue'

export class Jump extends Error {
  readonly kind: JumpKind
  readonly status: Status

  constructor(kind: JumpKind, status: Status) {
    super(kind)
    this.kind = kind
    this.status = status
  }
}

/** Ends the evaluation. The message names the limit. */
export class LimitError extends Error {}

/** A jump that may have happened. What it would skip is in doubt. */
interface OpenJump {
  readonly kind: JumpKind
  readonly cause: string
  readonly code: number
  readonly writeCount: number
  isTaken: boolean
}

export const SUCCESS: Status = { code: 0, doubt: null }

export const toItems = (texts: readonly string[]) =>
  new Map(texts.map((text, index) => [String(index), text]))
export const toCell = (text: string, doubt: Doubt = null): Cell => ({ items: toItems([text]), doubt })

export class Shell {
  readonly container: Container
  /** The global variables, and those of each running function. The arguments are the variable `@`. */
  frames = [new Map<string, Cell>()]
  functions = new Map<string, Node>()
  /** False for `sh`, which is not bash in most images. */
  isBash = true
  stdin: Cell = toCell('')
  /** Null if nobody reads it. */
  stdout: Cell | null = null
  stderr: Cell | null = null
  isBackground = false
  lastStatus = SUCCESS
  /** That of the last `$(…)`. */
  substitutionStatus = SUCCESS
  /** Above 0 in a condition, where `set -e` does not apply. */
  conditionDepth = 0
  /** The doubt of the values that were read. */
  touched: Doubt = null
  #region: { readonly doubt: Doubt; readonly isTaken: boolean } = { doubt: null, isTaken: true }
  #openJumps: OpenJump[] = []

  constructor(container: Container) {
    this.container = container
  }

  /** Not null if this place may not be reached. */
  get doubt(): Doubt {
    return this.#region.doubt ?? this.#openJumps[0]?.cause ?? [...this.container.gaps][0] ?? null
  }

  get isTaken(): boolean {
    return this.#region.isTaken && !this.#openJumps.some(({ isTaken }) => isTaken)
  }

  get openJumpCount(): number {
    return this.#openJumps.length
  }

  /** Returns the cause of a jump out of a loop that began at `openJumpCount`. */
  findOpenJump(openJumpCount: number): OpenJump | undefined {
    return this.#openJumps.slice(openJumpCount).find(({ kind, isTaken }) => isTaken || kind !== 'exit')
  }

  /** Returns a subshell. */
  fork(): Shell {
    const child = new Shell(this.container)
    child.frames = this.frames.map((frame) => new Map([...frame].map(([name, cell]) => [name, { ...cell }])))
    child.functions = new Map(this.functions)
    child.#region = { doubt: this.doubt, isTaken: this.isTaken }
    const { isBash, stdin, stdout, stderr, isBackground, lastStatus, conditionDepth } = this
    return Object.assign(child, { isBash, stdin, stdout, stderr, isBackground, lastStatus, conditionDepth })
  }

  /** Counts a step, and limits the nesting. */
  step<Result>(body: () => Result): Result {
    const { container } = this
    container.stepCount += 1
    if (container.stepCount > MAX_STEPS) throw new LimitError(`more than ${MAX_STEPS} steps`)
    return this.nest(body)
  }

  /** Limits the nesting. */
  nest<Result>(body: () => Result): Result {
    const { container } = this
    if (container.depth >= MAX_DEPTH) throw new LimitError(`more than ${MAX_DEPTH} levels`)
    container.depth += 1
    try {
      return body()
    } finally {
      container.depth -= 1
    }
  }

  cell(name: string): Cell {
    const found = this.frames.findLast((frame) => frame.has(name))?.get(name)
    if (found !== undefined) return found
    // Scripts use such a folder only to find the tools.
    let cell: Cell = name.endsWith('_HOME') ? toCell('/opt/kafka') : { items: null, doubt: null }
    if (IMAGE_VARIABLE.test(name)) cell = toCell(UNKNOWN, `$${name}`)
    this.frames[0]?.set(name, cell)
    return cell
  }

  read(source: string | Cell): Cell['items'] {
    if (typeof source === 'string') this.container.service.environment.use(source)
    const cell = typeof source === 'string' ? this.cell(source) : source
    this.touched ??= cell.doubt
    return cell.items
  }

  readText(source: string | Cell): string | undefined {
    return this.read(source)?.get('0')
  }

  /** The cell gets the doubt of the values that were read. */
  write(target: string | Cell, value: string | Cell['items']): void {
    const cell = typeof target === 'string' ? this.cell(target) : target
    const items = typeof value === 'string' ? toItems([limitText(value)]) : value
    if (items?.size !== 1 || cell.items?.size !== 1 || items.get('0') !== cell.items.get('0') || this.doubt)
      this.container.writes.push({ cell, before: cell.items })
    cell.items = items
    cell.doubt = this.touched
  }

  print(text: string, cell = this.stdout): void {
    if (cell !== null) this.track(() => this.write(cell, (this.readText(cell) ?? '') + text), this.touched)
  }

  /** Returns the result, and the doubt of the values that `body` has read. */
  track<Result>(body: () => Result, initial: Doubt = null): [Result, Doubt] {
    const outer = this.touched
    this.touched = initial
    try {
      return [body(), this.touched]
    } finally {
      this.touched = outer
    }
  }

  /** Returns a text that only a container knows. */
  unknown(cause: string): string {
    this.touched ??= cause
    return UNKNOWN
  }

  /** Notes a construct that Loupe does not understand. Everything after it is in doubt. */
  giveUp(cause: string): Status {
    this.container.gaps.add(cause)
    return { code: 0, doubt: cause }
  }

  /** Runs a part that a container may or may not run. `isTaken` is the guess. */
  doubtfully(cause: string, isTaken: boolean, body: () => Status): Status {
    const [outer, writeCount, jumpCount] = [this.#region, this.container.writes.length, this.openJumpCount]
    this.#region = { doubt: outer.doubt ?? cause, isTaken: outer.isTaken && isTaken }
    const result = catchJump(body)
    this.#region = outer
    if (result instanceof Jump) this.#open(result, cause, isTaken)
    if (!isTaken) for (const jump of this.#openJumps.slice(jumpCount)) jump.isTaken = false
    this.#settle(writeCount, cause, isTaken)
    return { code: (result instanceof Jump ? result.status : result).code, doubt: cause }
  }

  /** Runs a part that a jump of this kind ends. */
  until(kind: JumpKind, body: () => Status): Status {
    const jumpCount = this.openJumpCount
    const result = catchJump(body)
    const inner = this.#openJumps.splice(jumpCount)
    const own = inner.filter((jump) => jump.kind === kind || kind === 'exit')
    this.#openJumps.push(...inner.filter((jump) => !own.includes(jump)))
    const [first] = own
    const taken = own.find(({ isTaken }) => isTaken)
    if (result instanceof Jump && result.kind !== kind && kind !== 'exit') {
      if (first === undefined) throw result
      this.#open(result, first.cause, taken === undefined)
    }
    const status = result instanceof Jump ? result.status : result
    if (first === undefined) return status
    if (taken !== undefined) this.#settle(taken.writeCount, taken.cause, false)
    this.#settle(first.writeCount, first.cause, true)
    return { code: (taken ?? status).code, doubt: first.cause }
  }

  #open({ kind, status: { code } }: Jump, cause: string, isGuessed: boolean): void {
    // The guess is that the script does not fail.
    const isTaken = isGuessed && !(kind === 'exit' && code !== 0)
    if (kind === 'exit' && !isTaken && this.#openJumps.some((jump) => jump.kind === 'exit')) return
    this.#openJumps.push({ kind, cause, code, isTaken, writeCount: this.container.writes.length })
  }

  /** Puts all in doubt that was written since `writeCount`, and takes it back unless it is kept. */
  #settle(writeCount: number, cause: string, isKept: boolean): void {
    for (const { cell, before } of this.container.writes.slice(writeCount).toReversed()) {
      if (!isKept) cell.items = before
      cell.doubt ??= cause
    }
  }
}

export function limitText(text: string): string {
  if (text.length > MAX_TEXT_CHARACTERS)
    throw new LimitError(`a text of more than ${MAX_TEXT_CHARACTERS} characters`)
  return text
}

function catchJump(body: () => Status): Status | Jump {
  try {
    return body()
  } catch (error) {
    if (error instanceof Jump) return error
    throw error
  }
}
