/** Returns the servers of a bootstrap list in one spelling, so that two lists can be compared. */
export function listServers(bootstrapServers: string): string[] {
  return bootstrapServers.split(',').map((server) =>
    server
      .trim()
      .toLowerCase()
      .replace(/^localhost:/, '127.0.0.1:'),
  )
}
