#!/usr/bin/env node
/** The `loupe` command. Each part is loaded only when it is needed, because scripts call the command many times. */
import path from 'node:path'
import { useCompileCache } from './platform/compile-cache.ts'

useCompileCache()

const args = process.argv.slice(2)
// The app and the cluster print their own help.
const isLaunchedHelp = args[0] === 'help' && (args[1] === 'app' || args[1] === 'cluster')
const [name = 'app', ...flags] = isLaunchedHelp ? [...args.slice(1, 2), '--help'] : args

if (name === 'app') {
  const { launchApp } = await import('./launcher/launch-app.ts')
  launchApp(flags)
} else if (name === 'cluster') {
  // A process of its own, because V8 accepts the memory flags only at its start.
  const { LONG_RUNNING_NODE_FLAGS, runProgram } = await import('./launcher/run-program.mjs')
  const script = path.join(import.meta.dirname, `cluster${path.extname(import.meta.filename)}`)
  runProgram(process.execPath, [...LONG_RUNNING_NODE_FLAGS, script, ...flags], {
    cwd: process.cwd(),
    onError: (error) => {
      process.stderr.write(`loupe: The cluster could not be started: ${error.message}\n`)
      process.exit(1)
    },
  })
} else {
  const { runCommandLine } = await import('./cli/program.ts')
  process.exit(await runCommandLine(args))
}
