/** Information about the app and about the machine that it runs on. */
import { z } from 'zod'
import { mutation, query, stream } from '../define.ts'
import { SizeBytes } from '../values.ts'

/** Information about the app version and about the machine that the app runs on. */
export const SystemInfo = z.object({
  version: z.string(),
  host: z.enum(['electron', 'http']),
  platform: z.string(),
  nodeVersion: z.string(),
  /** Null outside Electron. */
  electronVersion: z.string().nullable(),
  dataDirectory: z.string(),
  memoryBytes: SizeBytes,
  /** One sentence about a missing capability, for example why Loupe has no window. Null when nothing is missing. */
  notice: z.string().nullable(),
})
export type SystemInfo = z.infer<typeof SystemInfo>

/** The changelog entries of one release. */
export const ChangelogEntry = z.object({
  version: z.string(),
  entries: z.array(z.object({ type: z.string(), text: z.string() })),
})
export type ChangelogEntry = z.infer<typeof ChangelogEntry>

/** A stored file that could not be read. Loupe renamed it and continued without its content. */
export const SetAsideFile = z.object({
  /** The original path, relative to the data directory. */
  name: z.string(),
  /** The absolute path of the renamed file. */
  path: z.string(),
  reason: z.string().nullable(),
})
export type SetAsideFile = z.infer<typeof SetAsideFile>

/** What the desktop asks the UI to show. */
export const OpenRequest = z.object({
  type: z.enum(['link', 'file', 'alerts']),
  /** The link, the path of a `.loupe` file, or the id of the connection with the alert. */
  text: z.string(),
})
export type OpenRequest = z.infer<typeof OpenRequest>

/** The `system` service: the version of the app, the machine, the changelog and external links. */
export const system = {
  info: query({
    doc: 'Returns the app version, the host type (Electron or HTTP) and information about the machine.',
    input: z.object({}),
    output: SystemInfo,
  }),
  logins: query({
    doc: 'Whether a new password goes to the keychain instead of a key file, and whether this installation can use Kerberos.',
    input: z.object({}),
    output: z.object({ hasKeychain: z.boolean(), hasKerberos: z.boolean() }),
  }),
  watchStorage: stream({
    doc: 'The files in the data directory that were set aside, and the reason why the database cannot be opened.',
    input: z.object({}),
    item: z.object({ setAsideFiles: z.array(SetAsideFile), databaseProblem: z.string().nullable() }),
  }),
  watchLoginPrompts: stream({
    doc: 'What login programs have printed while they wait for the user, such as a device code.',
    input: z.object({}),
    item: z.array(z.object({ id: z.string(), program: z.string(), text: z.string() })),
  }),
  watchOpenRequests: stream({
    doc: 'The links, files and notifications that the user opens on the desktop. Each is sent once. Null means that none waits.',
    input: z.object({}),
    item: z.object({ request: OpenRequest.nullable() }),
  }),
  cancelLogin: mutation({
    doc: 'Ends a login program that waits.',
    effect: 'local-setting',
    input: z.object({ id: z.string().max(100) }),
    output: z.object({}),
  }),
  mcpCommand: query({
    doc: 'The command that starts the MCP server of this installation.',
    input: z.object({}),
    output: z.object({ command: z.string(), args: z.array(z.string()) }),
  }),
  installCommand: mutation({
    doc: 'Puts the command of the packaged app on the PATH.',
    effect: 'local-setting',
    input: z.object({}),
    output: z.object({ message: z.string() }),
  }),
  whatsNew: query({
    doc: 'The changelog, newest version first.',
    input: z.object({}),
    output: z.array(ChangelogEntry),
  }),
  supportFile: query({
    doc: 'The versions and the log for a bug report, without secrets or records.',
    input: z.object({}),
    output: z.object({ name: z.string(), text: z.string() }),
  }),
  chooseFolder: mutation({
    doc: 'Opens the folder picker of the operating system. The path is null if the user cancels it.',
    effect: 'local-setting',
    input: z.object({ current: z.string().max(4_096) }),
    output: z.object({ path: z.string().nullable() }),
  }),
  showFile: mutation({
    doc: 'Shows a file in the file manager, without opening it.',
    effect: 'local-setting',
    input: z.object({ path: z.string().min(1).max(4_096) }),
    output: z.object({}),
  }),
} as const
