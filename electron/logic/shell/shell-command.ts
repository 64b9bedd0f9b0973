/** Returns a command for a POSIX shell, with quotes where they are necessary. */
export function formatShellCommand(words: readonly string[]): string {
  return words.map(quote).join(' ')
}

/**
 * Returns the `--command-config` arguments that Kafka's CLI tools need for a secured cluster. `securityFolder` comes
 * from `getClientConfigFolder`, and is undefined for a cluster without security.
 */
export function commandConfigArgs(securityFolder: string | undefined): readonly string[] {
  return securityFolder === undefined ? [] : ['--command-config', `${securityFolder}/client.properties`]
}

function quote(text: string): string {
  return /^[\w.,:=/@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`
}

/**
 * Returns the options that kcat needs for a secured cluster, already quoted for the shell. The local cluster's
 * `kcat.conf` contains no password, so the password comes from `$KAFKA_PASSWORD`.
 */
export function kcatSecurityOptions(securityFolder: string): readonly string[] {
  const configFileOption = formatShellCommand(['-F', `${securityFolder}/kcat.conf`])
  return securityFolder === '.'
    ? [configFileOption]
    : [configFileOption, '-X sasl.password="$KAFKA_PASSWORD"']
}
