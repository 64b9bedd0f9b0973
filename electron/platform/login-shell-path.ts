import { execFile } from 'node:child_process'
import path from 'node:path'

/** The services wait for the shell, so a slow profile must not hold them up for long. */
const SHELL_TIMEOUT_MS = 3_000
const NETWORK_VARIABLE = /^(NODE_EXTRA_CA_CERTS|(?:HTTPS?|ALL|NO)_PROXY|(?:https?|all|no)_proxy)=(.+)$/gm

/** The shell's proxy is only for webhooks. Under its usual names, it would also change the route of `kubectl` and `az`. */
export const SHELL_PROXY_PREFIX = 'LOUPE_SHELL_'

/**
 * Puts the PATH of the user's login shell in front of that of `environment`. An app that starts from the Dock or a menu
 * lacks it, and would not find `kubectl`, `az` or their plug-ins. A start from a terminal has it already. The same
 * holds for NODE_EXTRA_CA_CERTS and the variables of a proxy.
 */
export async function addLoginShellPath(environment: NodeJS.ProcessEnv): Promise<void> {
  const { SHELL: shell, TERM: terminal, PATH: ownPath = '' } = environment
  if (process.platform === 'win32' || !shell || (terminal !== undefined && terminal !== 'dumb')) return
  // `env` prints the same in every shell, also in fish. A profile can print other lines before it.
  const output = await new Promise<string>((resolve) => {
    const options = { env: environment, timeout: SHELL_TIMEOUT_MS, killSignal: 'SIGKILL' } as const
    // After a failure, the error of a missing program tells the user what to do.
    execFile(shell, ['-i', '-l', '-c', 'echo; /usr/bin/env'], options, (_, stdout) =>
      resolve(stdout),
    ).stdin?.end()
  })
  const shellPath = [...output.matchAll(/^PATH=(.*)$/gm)].at(-1)?.[1] ?? ''
  for (const [, name = '', value] of [...output.matchAll(NETWORK_VARIABLE)].toReversed())
    environment[name === 'NODE_EXTRA_CA_CERTS' ? name : `${SHELL_PROXY_PREFIX}${name}`] ??= value
  const folders = [...shellPath.split(path.delimiter), ...ownPath.split(path.delimiter)]
  environment['PATH'] = [...new Set(folders)].filter(Boolean).join(path.delimiter)
}
