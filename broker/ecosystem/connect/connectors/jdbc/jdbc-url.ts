/** Reads the URL of a PostgreSQL, MySQL or MariaDB server. A parameter is read, known to be harmless, or refused. */
import { createPrivateKey } from 'node:crypto'
import fs from 'node:fs'
import { findTimeZone, type TimeZone } from '../../../../data/serde/index.ts'
import { ConfigError, UnsupportedError } from '../../errors.ts'
import type { PluginContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import type { MysqlAddress } from '../mysql/mysql-client.ts'

/** The name of the setting. */
export const URL_SETTING = 'connection.url'

/** In lower case. Those after the blank line only tune Java's drivers. */
const KNOWN_PARAMETERS = new Set(
  `user password ssl sslmode sslrootcert sslcert sslkey sslpassword serversslcert usessl requiressl verifyservercertificate
  trustservercertificate currentschema allowpublickeyretrieval sockettimeout servertimezone connectiontimezone zerodatetimebehavior

  stringtype applicationname rewritebatchedinserts rewritebatchedstatements useunicode characterencoding charactersetresults
  autoreconnect maxreconnects failoverreadonly connecttimeout logintimeout tcpkeepalive usecursorfetch defaultfetchsize
  defaultrowfetchsize preparethreshold preferquerymode binarytransfer assumeminserverversion loggerlevel enabledtlsprotocols tlsversions
  useserverprepstmts cacheprepstmts prepstmtcachesize prepstmtcachesqllimit usecompression allowmultiqueries uselocalsessionstate
  uselegacydatetimecode usejdbccomplianttimezoneshift usetimezone nullcatalogmeanscurrent nulldatabasemeanscurrent useinformationschema
  permitmysqlscheme usebulkstmts tinyint1isbit`.split(/\s+/),
)

/** Returns the parameters by their names in lower case. */
export function readParameters(settings: Settings): ReadonlyMap<string, string> {
  const query = new URLSearchParams(settings.text(URL_SETTING).replace(/^[^?]*/, ''))
  return new Map([...query].map(([name, value]) => [name.toLowerCase(), value]))
}

/** Returns the zone of the timestamps that have none, or null if nothing names it. @throws ConfigError. */
export function readTimeZone(settings: Settings): TimeZone | null {
  const parameters = readParameters(settings)
  const setting = ['db.timezone', 'use.time.zone', 'database.time_zone'].find((name) =>
    settings.config[name]?.trim(),
  )
  // An unescaped plus in a URL is read as a space.
  const id =
    setting === undefined
      ? (parameters.get('connectiontimezone') ?? parameters.get('servertimezone'))?.replace(' ', '+')
      : settings.text(setting)
  try {
    return id === undefined ? null : findTimeZone(id)
  } catch (cause) {
    throw new ConfigError(
      setting ?? URL_SETTING,
      `The time zone ${id} is unknown. Set db.timezone to a name such as Europe/Paris.`,
      { cause },
    )
  }
}

/** @throws ConfigError. */
export function readServerUrl(
  settings: Settings,
  context: PluginContext,
): { isPostgres: boolean; address: MysqlAddress } {
  const text = settings.text(URL_SETTING)
  const [, scheme] = /^jdbc:(postgresql|mysql|mariadb):\/\//i.exec(text) ?? []
  if (scheme === undefined || !URL.canParse(text.slice('jdbc:'.length)))
    throw new UnsupportedError(
      URL_SETTING,
      'The URL must be jdbc:postgresql://HOST/DATABASE, jdbc:mysql://HOST/DATABASE, jdbc:mariadb://HOST/DATABASE or jdbc:sqlite:FILE. Loupe has no other drivers.',
    )
  const url = new URL(text.slice('jdbc:'.length))
  const unknown = [...url.searchParams.keys()].find((name) => !KNOWN_PARAMETERS.has(name.toLowerCase()))
  if (unknown !== undefined) {
    const hint = /store/i.test(unknown) ? ' Name PEM files with sslrootcert, sslcert and sslkey instead.' : ''
    throw new UnsupportedError(URL_SETTING, `Loupe does not support the URL parameter ${unknown}.${hint}`)
  }
  const parameters = readParameters(settings)
  const isPostgres = scheme.toLowerCase() === 'postgresql'
  const files = Object.entries({
    sslrootcert: 'ca',
    serversslcert: 'ca',
    sslcert: 'cert',
    sslkey: 'key',
  }).flatMap(([name, part]) => {
    const file = parameters.get(name)
    return file === undefined
      ? []
      : [[part, readPem(context.allowPath(URL_SETTING, file), part, parameters.get('sslpassword'))]]
  })
  const timeout = Number(parameters.get('sockettimeout'))
  const address = {
    host: url.hostname.replace(/^\[|\]$/g, ''),
    port: Number(url.port || (isPostgres ? 5_432 : 3_306)),
    database: decodeURIComponent(url.pathname.slice(1)),
    user:
      parameters.get('user') ?? (settings.text('connection.user') || settings.text('connection.username')),
    password: parameters.get('password') ?? settings.text('connection.password'),
    sslMode: readSslMode(parameters),
    certificates: { ...Object.fromEntries(files), passphrase: parameters.get('sslpassword') },
    allowPublicKeyRetrieval: parameters.get('allowpublickeyretrieval')?.toLowerCase() === 'true',
    queryTimeoutMs: Number.isNaN(timeout) ? undefined : timeout * (isPostgres ? 1_000 : 1),
  }
  return { isPostgres, address }
}

/** Reads a certificate or a key. Java's driver for PostgreSQL wants its `key` as DER, which is converted. */
export function readPem(file: string, part: string, passphrase: string | undefined): string {
  const bytes = fs.readFileSync(file)
  if (part !== 'key' || bytes.includes('-----BEGIN')) return String(bytes)
  return String(
    createPrivateKey({ key: bytes, format: 'der', type: 'pkcs8', passphrase }).export({
      format: 'pem',
      type: 'pkcs8',
    }),
  )
}

/** Returns the mode as libpq names it. */
function readSslMode(parameters: ReadonlyMap<string, string>): string {
  const mode = parameters.get('sslmode')?.toLowerCase().replace('_', '-')
  if (mode === undefined) {
    const is = (name: string, value: string) => parameters.get(name)?.toLowerCase() === value
    if (is('ssl', 'true')) return 'verify-full'
    if ((is('ssl', 'false') || is('usessl', 'false')) && !is('requiressl', 'true')) return 'disable'
    if (
      is('verifyservercertificate', 'true') ||
      is('trustservercertificate', 'false') ||
      parameters.has('serversslcert')
    )
      return 'verify-ca'
    return is('requiressl', 'true') ? 'require' : 'prefer'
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
