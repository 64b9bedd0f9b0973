/** Returns a command for a POSIX shell, with quotes where they are necessary. */
export function shellCommand(words: readonly string[]): string {
  return words.map(quote).join(' ')
}

/** Returns the arguments of Kafka's tools for a secured cluster. See `securityFolderOf`. */
export function commandConfigOf(securityFolder: string | undefined): readonly string[] {
  return securityFolder === undefined ? [] : ['--command-config', `${securityFolder}/client.properties`]
}

function quote(text: string): string {
  return /^[\w.,:=/@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`
}

/**
 * Returns the options of kcat for a secured cluster, each as shell text. The local cluster's `kcat.conf` contains no
 * password, so the password comes from `$KAFKA_PASSWORD`.
 */
export function kcatOptionsOf(securityFolder: string): readonly string[] {
  const file = shellCommand(['-F', `${securityFolder}/kcat.conf`])
  return securityFolder === '.' ? [file] : [file, '-X sasl.password="$KAFKA_PASSWORD"']
}
