/** What an `Authorization` header carries. */
export type Credentials =
  { readonly token: string } | { readonly username: string; readonly password: string }

/** Reads Basic (RFC 7617) and Bearer credentials. Returns null for anything else. */
export function parseAuthorization(header: string): Credentials | null {
  const [, scheme = '', text = ''] = /^(basic|bearer) +(\S+)$/i.exec(header) ?? []
  if (scheme.toLowerCase() === 'bearer') return { token: text }
  const [, username, password = ''] = /^([^:\0]+):(.+)$/s.exec(Buffer.from(text, 'base64').toString()) ?? []
  return username === undefined ? null : { username, password }
}
