/**
 * Runs the `loupe` command in the test's own process, which saves the time of a start. A test needs a process of its own
 * only for signals, pipes, terminals and the commands that keep running.
 */
import { Readable } from 'node:stream'
import type { Caveat } from '#contract/caveat'
import { runCommandLine } from '../cli/program.ts'
import { Terminal } from '../cli/terminal/terminal.ts'

/** What the command finds in place of the process's own while it runs. */
interface Surroundings {
  readonly input?: string | Buffer
  readonly cwd?: string
  readonly env?: NodeJS.ProcessEnv
}

class RecordingTerminal extends Terminal {
  output = { chunks: new Array<Buffer>(), stderr: '', caveats: new Array<Caveat>() }

  override async write(text: string | Buffer): Promise<boolean> {
    this.output.chunks.push(Buffer.from(text))
    return true
  }

  override report(caveats: readonly Caveat[]): void {
    for (const caveat of caveats)
      if (!this.output.caveats.some(({ message }) => message === caveat.message))
        this.output.caveats.push(caveat)
    super.report(caveats)
  }

  override printToStderr(text: string): void {
    this.output.stderr += text
  }
}

/** The size of a pipe's buffer. */
const INPUT_CHUNK_BYTES = 65_536

/** A terminal keeps listeners on the process, so each one is used again. */
const idleTerminals: RecordingTerminal[] = []
let whenRestored: Promise<unknown> = Promise.resolve()

/** Commands with `surroundings` change the whole process, so they run one after the other. */
export function runInProcess(args: readonly string[], surroundings?: Surroundings) {
  if (surroundings === undefined) return run(args)
  const result = whenRestored.then(() => {
    const restore = surround(surroundings)
    return run(args).finally(restore)
  })
  whenRestored = Promise.allSettled([result])
  return result
}

async function run(args: readonly string[]) {
  const terminal = idleTerminals.pop() ?? new RecordingTerminal(() => {})
  terminal.output = { chunks: [], stderr: '', caveats: [] }
  const exitCode = await runCommandLine([...args], terminal)
  const { chunks, ...output } = terminal.output
  idleTerminals.push(terminal)
  return { exitCode, stdout: String(Buffer.concat(chunks)), ...output }
}

/** Returns the function that restores the process. */
function surround({ input = '', cwd, env = {} }: Surroundings): () => void {
  const formerStdin = Object.getOwnPropertyDescriptor(process, 'stdin') ?? {}
  const formerCwd = process.cwd()
  const changes = Object.entries(env).filter(([name, value]) => process.env[name] !== value)
  const formerValues = changes.map(([name]) => [name, process.env[name]] as const)
  const bytes = Buffer.from(input)
  const chunks = Array.from({ length: Math.ceil(bytes.length / INPUT_CHUNK_BYTES) }, (_, index) =>
    bytes.subarray(index * INPUT_CHUNK_BYTES, (index + 1) * INPUT_CHUNK_BYTES),
  )
  const stdin = Readable.from(chunks, { objectMode: false })
  Object.defineProperty(process, 'stdin', { configurable: true, get: () => stdin })
  if (cwd !== undefined) process.chdir(cwd)
  setVariables(changes)
  return () => {
    Object.defineProperty(process, 'stdin', formerStdin)
    if (cwd !== undefined) process.chdir(formerCwd)
    setVariables(formerValues)
  }
}

function setVariables(values: readonly (readonly [string, string | undefined])[]): void {
  for (const [name, value] of values)
    if (value === undefined) Reflect.deleteProperty(process.env, name)
    else process.env[name] = value
}
