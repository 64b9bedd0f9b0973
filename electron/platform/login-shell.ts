/** An app that starts from the Dock or a menu lacks the variables of the user's shell. A start from a terminal has them. */
import { execFile } from 'node:child_process'
import path from 'node:path'

/** The services wait for the shell. Profiles with nvm or conda take up to five seconds on a busy laptop. */
const SHELL_TIMEOUT_MS = 10_000
const PRINT_VARIABLES = 'echo; /usr/bin/env'

/** They choose a login or a program. The shell's value wins, because macOS gives each app an SSH agent that the user may have replaced. */
const TOOL_VARIABLE =
  /^(AWS_\w+|SSH_AUTH_SOCK|JAVA_HOME|KRB5_CONFIG|KRB5CCNAME|KUBECONFIG|AZURE_CONFIG_DIR|CLOUDSDK_\w+|GOOGLE_APPLICATION_CREDENTIALS)=(.+)$/gm
const NETWORK_VARIABLE = /^(NODE_EXTRA_CA_CERTS|(?:HTTPS?|ALL|NO)_PROXY|(?:https?|all|no)_proxy)=(.+)$/gm

/** The shell's proxy is only for webhooks. Under its usual names, it would also change the route of `kubectl` and `az`. */
export const SHELL_PROXY_PREFIX = 'LOUPE_SHELL_'

/** Adds the variables of the login shell to `environment`, and puts its PATH first. Returns the reason if that fails, or null. */
export async function adoptLoginShell(
  environment: NodeJS.ProcessEnv,
  timeoutMs = SHELL_TIMEOUT_MS,
): Promise<string | null> {
  const { SHELL: shell, TERM: terminal, PATH: ownPath = '' } = environment
  if (process.platform === 'win32' || !shell || (terminal !== undefined && terminal !== 'dumb')) return null
  // `env` prints the same in every shell, also in fish. A profile can print other lines before it.
  const { output, isLate } = await new Promise<{ output: string; isLate: boolean }>((resolve) => {
    const options = { env: environment, timeout: timeoutMs, killSignal: 'SIGKILL' } as const
    // csh and tcsh accept `-l` only as their sole flag.
    const args = /^t?csh$/.test(path.basename(shell)) ? ['-l'] : ['-i', '-l', '-c', PRINT_VARIABLES]
    const { stdin } = execFile(shell, args, options, (error, stdout) =>
      resolve({ output: stdout, isLate: error?.killed === true }),
    )
    // They read the command from their input, as does a shell that the profile starts with `exec`.
    stdin?.on('error', () => {}) // other shells can exit before the command is written
    stdin?.end(`${PRINT_VARIABLES}\n`)
  })
  const shellPath = [...output.matchAll(/^PATH=(.*)$/gm)].at(-1)?.[1]
  if (shellPath === undefined)
    return isLate
      ? `The profile of ${shell} takes more than ${timeoutMs / 1000} s.`
      : `${shell} did not print its variables.`
  for (const [, name = '', value] of output.matchAll(TOOL_VARIABLE)) environment[name] = value
  for (const [, name = '', value] of [...output.matchAll(NETWORK_VARIABLE)].toReversed())
    environment[name === 'NODE_EXTRA_CA_CERTS' ? name : `${SHELL_PROXY_PREFIX}${name}`] ??= value
  const folders = [...shellPath.split(path.delimiter), ...ownPath.split(path.delimiter)]
  environment['PATH'] = [...new Set(folders)].filter(Boolean).join(path.delimiter)
  return null
}
