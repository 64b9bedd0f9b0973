#!/usr/bin/env node
/** The `loupe` command. Each part is loaded only when it is needed, because scripts call the command many times. */
import path from 'node:path'
import { useCompileCache } from './platform/compile-cache.ts'

useCompileCache()

const args = process.argv.slice(2)
// These commands print their own help.
const isLaunchedHelp = args[0] === 'help' && ['app', 'cluster', 'run'].includes(args[1] ?? '')
const [name = 'app', ...flags] = isLaunchedHelp ? [...args.slice(1, 2), '--help'] : args

const clusterScript = path.join(import.meta.dirname, `cluster${path.extname(import.meta.filename)}`)

if (name === '--version') {
  const { readVersion } = await import('./platform/version.ts')
  process.stdout.write(`${readVersion()}\n`)
} else if (name === 'app') {
  const { launchApp } = await import('./launcher/launch-app.ts')
  launchApp(flags)
} else if (name === 'cluster') {
  // A process of its own, because V8 accepts the memory flags only at its start.
  const { LONG_RUNNING_NODE_FLAGS, runProgram } = await import('./launcher/run-program.mjs')

  runProgram(process.execPath, [...LONG_RUNNING_NODE_FLAGS, clusterScript, ...flags], {
    cwd: process.cwd(),
    onError: (error) => {
      process.stderr.write(`loupe: The cluster could not be started: ${error.message}\n`)
      process.exit(1)
    },
  })
} else if (name === 'run') {
  const { runWithCluster } = await import('./control/run-with-cluster.ts')
  process.exitCode = await runWithCluster(clusterScript, flags)
} else {
  const { runCommandLine } = await import('./cli/program.ts')
  process.exit(await runCommandLine(args))
}
