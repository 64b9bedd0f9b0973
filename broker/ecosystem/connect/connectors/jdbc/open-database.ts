/** Opens the database of a JDBC URL. */
import fs from 'node:fs'
import { ConfigError } from '../../errors.ts'
import type { PluginContext } from '../../plugin.ts'
import type { SettingDefinition, Settings } from '../../settings.ts'
import type { Database } from './database.ts'
import { openMysqlDatabase } from './mysql-database.ts'
import { openPostgresDatabase } from './postgres-database.ts'
import { openSqliteDatabase } from './sqlite-database.ts'

const URL_SETTING = 'connection.url'

/** The parameters of a URL that Loupe reads, or that only tune Java's drivers. In lower case. */
const KNOWN_PARAMETERS = new Set(
  `user password ssl sslmode sslrootcert usessl requiressl currentschema stringtype applicationname rewritebatchedinserts
  rewritebatchedstatements allowpublickeyretrieval useunicode characterencoding autoreconnect connecttimeout sockettimeout
  tcpkeepalive usecursorfetch defaultfetchsize defaultrowfetchsize preparethreshold servertimezone`.split(
    /\s+/,
  ),
)

/** Returns the settings for the connection. Debezium and Confluent have different names for the user. */
export function connectionSettings(userSetting: string): SettingDefinition[] {
  const group = 'Database'
  return [
    {
      name: URL_SETTING,
      required: true,
      group,
      doc: 'jdbc:postgresql://HOST:5432/DATABASE, jdbc:mysql://…, jdbc:mariadb://…, or jdbc:sqlite:FILE in an allowed folder.',
    },
    { name: userSetting, importance: 'HIGH', group, doc: 'The user.' },
    { name: 'connection.password', type: 'PASSWORD', importance: 'HIGH', group, doc: 'The password.' },
  ]
}

/** Only a sink creates a missing SQLite file. @throws ConfigError for the URL, or the errors of `Database`. */
export async function openDatabase(
  settings: Settings,
  context: PluginContext,
  access: 'read' | 'write',
): Promise<Database> {
  const text = settings.text(URL_SETTING)
  const [, sqliteFile] = /^jdbc:sqlite:(?:file:)?([^?]+)$/i.exec(text) ?? []
  if (sqliteFile !== undefined) return openSqliteDatabase(context.allowPath(URL_SETTING, sqliteFile), access)
  const [, scheme] = /^jdbc:(postgresql|mysql|mariadb):\/\//i.exec(text) ?? []
  if (scheme === undefined || !URL.canParse(text.slice('jdbc:'.length)))
    throw new ConfigError(
      URL_SETTING,
      'The URL must be jdbc:postgresql://HOST/DATABASE, jdbc:mysql://HOST/DATABASE, jdbc:mariadb://HOST/DATABASE or jdbc:sqlite:FILE. Loupe has no other drivers.',
    )
  const url = new URL(text.slice('jdbc:'.length))
  const parameters = new Map([...url.searchParams].map(([name, value]) => [name.toLowerCase(), value]))
  const unknown = [...url.searchParams].find(
    ([name, value]) =>
      !KNOWN_PARAMETERS.has(name.toLowerCase()) || (/timezone/i.test(name) && value !== 'UTC'),
  )
  if (unknown !== undefined)
    throw new ConfigError(URL_SETTING, `Loupe does not support the URL parameter ${unknown[0]}.`)
  const isPostgres = scheme.toLowerCase() === 'postgresql'
  const authority = parameters.get('sslrootcert')
  const address = {
    host: url.hostname.replace(/^\[|\]$/g, ''),
    port: Number(url.port || (isPostgres ? 5_432 : 3_306)),
    database: decodeURIComponent(url.pathname.slice(1)),
    user:
      parameters.get('user') ?? (settings.text('connection.user') || settings.text('connection.username')),
    password: parameters.get('password') ?? settings.text('connection.password'),
    sslMode: readSslMode(parameters),
    certificates:
      authority === undefined
        ? {}
        : { ca: fs.readFileSync(context.allowPath(URL_SETTING, authority), 'utf8') },
  }
  return isPostgres
    ? openPostgresDatabase(address, context.signal, parameters.get('currentschema'))
    : openMysqlDatabase(address, context.signal)
}

/** Logs in once, so that a wrong password is an error of the config. @throws ConfigError. */
export async function checkDatabase(settings: Settings, context: PluginContext, access: 'read' | 'write') {
  const [, sqliteFile] = /^jdbc:sqlite:(?:file:)?([^?]+)$/i.exec(settings.text(URL_SETTING)) ?? []
  // Validation must not create the file.
  if (sqliteFile !== undefined && access === 'write') return void context.allowPath(URL_SETTING, sqliteFile)
  const database = await openDatabase(settings, context, access).catch((cause: Error) =>
    Promise.reject(
      cause instanceof ConfigError ? cause : new ConfigError(URL_SETTING, cause.message, { cause }),
    ),
  )
  return database.close()
}

/** Returns the mode as libpq names it. */
function readSslMode(parameters: ReadonlyMap<string, string>): string {
  const mode = parameters.get('sslmode')?.toLowerCase().replace('_', '-')
  if (mode === undefined) {
    if (parameters.get('ssl') === 'true') return 'verify-full'
    if (parameters.get('requiressl') === 'true') return 'require'
    return (parameters.get('ssl') ?? parameters.get('usessl')) === 'false' ? 'disable' : 'prefer'
  }
  const aliases: Readonly<Record<string, string>> = {
    disabled: 'disable',
    preferred: 'prefer',
    required: 'require',
    trust: 'require',
    'verify-identity': 'verify-full',
  }
  const name = aliases[mode] ?? mode
  if (!/^(disable|allow|prefer|require|verify-ca|verify-full)$/.test(name))
    throw new ConfigError(URL_SETTING, 'The URL parameter sslmode has an unknown value.')
  return name
}
