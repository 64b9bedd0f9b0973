/** The configs that Loupe compares with their database before it saves a connector. */

const HIDING_SETTING = /^column\.(mask|truncate)\.|^(column|table)\.(exclude\.list|blacklist)$/

/** True if a config masks or excludes data. */
export function hasHidingSetting(config: Readonly<Record<string, string>>): boolean {
  return Object.keys(config).some((name) => HIDING_SETTING.test(name))
}

/** True if the config of a new connector is worth a connection to its database. A sink's table can be missing. */
export function needsDatabaseCheck(config: Readonly<Record<string, string>>): boolean {
  return hasHidingSetting(config) || config['connector.class']?.includes('JdbcSink') === true
}
