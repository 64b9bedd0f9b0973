/** Finds the `loupe` command of this installation, and puts it on the PATH. */
import { execFile } from 'node:child_process'
import fs from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { OWN_NODE } from '#broker/system'
import { AppError } from '#contract/errors'
import { formatShellCommand } from '#logic/shell/shell-command'
import { APP_ROOT } from './app-root.ts'
import { readVersion } from './version.ts'

const SCRIPT = 'dist/main/loupe.js'
const MARK = '# Installed by the Loupe app.'
/** The user may have to type a password. */
const TIMEOUT_MS = 300_000
/** The registry keeps the variables in the PATH unexpanded. The last call tells running programs about the change. */
const ADD_TO_WINDOWS_PATH = [
  "$ErrorActionPreference = 'Stop'",
  "$key = [Microsoft.Win32.Registry]::CurrentUser.CreateSubKey('Environment')",
  "$old = $key.GetValue('Path', '', 'DoNotExpandEnvironmentNames')",
  "if (($old -split ';') -notcontains $env:LOUPE_BIN) { $key.SetValue('Path', ($old + ';' + $env:LOUPE_BIN).TrimStart(';'), 'ExpandString') }",
  "[Environment]::SetEnvironmentVariable('LOUPE_BIN', [NullString]::Value, 'User')",
].join('; ')

const isPackaged = APP_ROOT.endsWith('.asar')
let appImageCopy: Promise<string> | null = null

/** Returns full paths, because an assistant that starts from the desktop may not have the PATH of a shell. */
export async function findOwnCommand(
  dataDirectory: string,
): Promise<readonly [node: string, script: string]> {
  // In Electron, `execPath` is not Node. npm has saved the path of the Node that started the app.
  if (!isPackaged)
    return [
      process.versions['electron'] ? (process.env['npm_node_execpath'] ?? 'node') : process.execPath,
      path.join(APP_ROOT, SCRIPT),
    ]
  if (APP_ROOT.includes('/AppTranslocation/'))
    throw new AppError(
      'unsupported',
      'macOS is running Loupe from a temporary location. Move Loupe to Applications first.',
    )
  const folder = process.env['APPIMAGE']
    ? await (appImageCopy ??= copyOutOfAppImage(dataDirectory).finally(() => (appImageCopy = null)))
    : `${APP_ROOT}.unpacked`
  return [path.join(folder, OWN_NODE), path.join(folder, SCRIPT)]
}

/** Brings the copy that an earlier version of the AppImage has made up to date. */
export async function updateOwnCommand(dataDirectory: string): Promise<void> {
  if ((await readText(path.join(dataDirectory, 'command', 'version'))) !== null)
    await findOwnCommand(dataDirectory)
}

/** Returns what to tell the user. It never replaces a `loupe` that something else has installed. */
export async function installCommand(dataDirectory: string): Promise<string> {
  if (!isPackaged)
    throw new AppError(
      'unsupported',
      'This copy of Loupe runs from a package. Install it with npm install --global.',
    )
  const command = await findOwnCommand(dataDirectory)
  const run = (program: string, args: readonly string[], env = {}) =>
    promisify(execFile)(program, args, {
      env: { ...process.env, ...env },
      timeout: TIMEOUT_MS,
      windowsHide: true,
    })
  if (process.platform === 'win32') {
    const folder = path.join(path.dirname(command[0]), 'bin')
    await run('powershell.exe', ['-NoProfile', '-NonInteractive', '-Command', ADD_TO_WINDOWS_PATH], {
      LOUPE_BIN: folder,
    })
    return `${folder} is on your PATH. Open a new terminal to use loupe.`
  }
  const isMac = process.platform === 'darwin'
  const folder = isMac ? '/usr/local/bin' : path.join(os.homedir(), '.local', 'bin')
  const file = path.join(folder, 'loupe')
  // If the file cannot be inspected, the write below reports why.
  if ((await fs.lstat(file).catch(() => null)) !== null && !(await readText(file))?.includes(MARK))
    throw new AppError(
      'already-exists',
      `${file} already exists and was not installed by this app. Remove it first.`,
    )
  const text = `#!/bin/sh\n${MARK}\nexec ${formatShellCommand(command)} "$@"\n`
  try {
    await fs.mkdir(folder, { recursive: true })
    await fs.writeFile(file, text, { mode: 0o755 })
  } catch (error) {
    if (!isMac) throw error
    const script = `mkdir -p ${folder} && ${formatShellCommand(['printf', '%s', text])} >${file} && chmod 755 ${file}`
    await run('osascript', [
      '-e',
      'on run argv',
      '-e',
      'do shell script (item 1 of argv) with administrator privileges',
      '-e',
      'end run',
      script,
    ])
  }
  const isOnPath = isMac || process.env['PATH']?.split(path.delimiter).includes(folder)
  return `The command is ${file}.${isOnPath ? '' : ` If a new terminal does not find it, add ${folder} to your PATH.`}`
}

/** An AppImage is mounted at another path at each start, and only while it runs. */
async function copyOutOfAppImage(dataDirectory: string): Promise<string> {
  const folder = path.join(dataDirectory, 'command')
  if ((await readText(path.join(folder, 'version'))) === readVersion()) return folder
  await fs.rm(folder, { recursive: true, force: true })
  await fs.cp(`${APP_ROOT}.unpacked`, folder, { recursive: true })
  await fs.writeFile(path.join(folder, 'version'), readVersion())
  return folder
}

function readText(file: string): Promise<string | null> {
  return fs.readFile(file, 'utf8').catch(() => null) // a missing file is an answer
}
