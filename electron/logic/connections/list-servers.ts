/** Returns the servers of a bootstrap list in one spelling, so that two lists can be compared. */
export function listServers(bootstrapServers: string): string[] {
  return bootstrapServers.split(',').map((server) =>
    server
      .trim()
      .toLowerCase()
      .replace(/^\w+:\/\//, '')
      .replace(/^[^:]+$/, '$&:9092')
      .replace(/^(localhost|\[::1\]):/, '127.0.0.1:'),
  )
}
