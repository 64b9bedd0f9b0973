/** The settings of change capture whose patterns Loupe compares with the database before it saves a connector. */

const HIDING_SETTING = /^column\.(mask|truncate)\.|^(column|table)\.(exclude\.list|blacklist)$/

/** True if a config masks or excludes data. Only such a config is worth a connection to its database. */
export function hasHidingSetting(config: Readonly<Record<string, string>>): boolean {
  return Object.keys(config).some((name) => HIDING_SETTING.test(name))
}
