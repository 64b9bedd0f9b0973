/** Runs the `loupe` command in the test's own process, which saves the time of a start. */
import type { Caveat } from '#contract/caveat'
import { runCommandLine } from '../cli/program.ts'
import { Terminal } from '../cli/terminal/terminal.ts'

class RecordingTerminal extends Terminal {
  output = { stdout: '', stderr: '', caveats: new Array<Caveat>() }

  override async print(text: string): Promise<void> {
    this.output.stdout += text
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

let terminal: RecordingTerminal | undefined

/** Only one command may run at a time. */
export async function runInProcess(args: readonly string[]) {
  terminal ??= new RecordingTerminal(() => {})
  terminal.output = { stdout: '', stderr: '', caveats: new Array<Caveat>() }
  const exitCode = await runCommandLine([...args], terminal)
  return { exitCode, ...terminal.output }
}
