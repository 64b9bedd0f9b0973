/** Opens the database of a JDBC URL. */

import { ConfigError, RetriableError } from '../../errors.ts'
import type { PluginContext } from '../../plugin.ts'
import type { SettingDefinition, Settings } from '../../settings.ts'
import type { Database } from './database.ts'
import { readParameters, readServerUrl, readTimeZone, URL_SETTING } from './jdbc-url.ts'
import { openMysqlDatabase } from './mysql-database.ts'
import { openPostgresDatabase } from './postgres-database.ts'
import { openSqliteDatabase } from './sqlite-database.ts'

/** Returns the settings for the connection. Debezium and Confluent have different names for the user and the zone. */
export function connectionSettings(userSetting: string, zoneSetting = 'db.timezone'): SettingDefinition[] {
  const group = 'Database'
  return [
    {
      name: URL_SETTING,
      required: true,
      group,
      doc: 'jdbc:postgresql://HOST:5432/DATABASE, jdbc:mysql://…, jdbc:mariadb://…, or jdbc:sqlite:FILE in an allowed folder.',
    },
    {
      name: userSetting,
      importance: 'HIGH',
      group,
      doc: 'The database account. A source needs SELECT; a sink needs INSERT, UPDATE and DELETE, and CREATE to make tables.',
    },
    {
      name: 'connection.password',
      type: 'PASSWORD',
      importance: 'HIGH',
      group,
      doc: 'The password of that account, or a reference such as ${file:db.properties:password}.',
    },
    {
      name: zoneSetting,
      default: 'UTC',
      importance: 'MEDIUM',
      group,
      doc: 'The time zone of the timestamp columns that have none of their own, such as Europe/Paris.',
    },
  ]
}

/** Only a sink creates a missing SQLite file. @throws ConfigError for the URL, or the errors of `Database`. */
export async function openDatabase(
  settings: Settings,
  context: PluginContext,
  access: 'read' | 'write',
): Promise<Database> {
  const sqliteFile = readSqliteFile(settings)
  if (sqliteFile !== undefined) return openSqliteDatabase(context.allowPath(URL_SETTING, sqliteFile), access)
  const { isPostgres, address } = readServerUrl(settings, context)
  return isPostgres
    ? openPostgresDatabase(address, context, readParameters(settings).get('currentschema'))
    : openMysqlDatabase(address, context)
}

/** Opens a database to read its tables. Returns null for an SQLite file that does not exist. */
export function openExistingDatabase(settings: Settings, context: PluginContext): Promise<Database | null> {
  return openDatabase(settings, context, 'read').catch((error: unknown) => {
    if (error instanceof RetriableError && readSqliteFile(settings) !== undefined) return null
    throw error
  })
}

/** Logs in once, so that a wrong password is an error of the config. @throws ConfigError. */
export async function checkDatabase(
  settings: Settings,
  context: PluginContext,
  { access, check }: { readonly access: 'read' | 'write'; readonly check?: (database: Database) => unknown },
) {
  readTimeZone(settings)
  const sqliteFile = readSqliteFile(settings)
  // Validation must not create the file.
  if (sqliteFile !== undefined && access === 'write') return void context.allowPath(URL_SETTING, sqliteFile)
  const database = await openDatabase(settings, context, access).catch((cause: Error) =>
    Promise.reject(
      cause instanceof ConfigError ? cause : new ConfigError(URL_SETTING, cause.message, { cause }),
    ),
  )
  try {
    await check?.(database)
  } finally {
    await database.close()
  }
}

function readSqliteFile(settings: Settings): string | undefined {
  return /^jdbc:sqlite:(?:file:)?([^?]+)$/i.exec(settings.text(URL_SETTING))?.[1]
}
