import { fieldsOf, SECOND_MS, tryParseJson } from '../../base/index.ts'
import type { AccessToken } from './token-source.ts'

/** RFC 6750, section 2.1. A shorter word is a message, such as `null`. */
const BARE_TOKEN = /^[\w.~+/-]{16,}=*$/

/** Reads a bare token, or the JSON of a token endpoint, `az`, `gcloud` or a kubectl plug-in. Returns null for other text. */
export function readToken(text: string, nowMs: number): AccessToken | null {
  const json = parseFields(text)
  const fields = { ...fieldsOf(json['credential']), ...fieldsOf(json['status']), ...json }
  const token =
    fields['access_token'] ?? fields['accessToken'] ?? fields['token'] ?? BARE_TOKEN.exec(text.trim())?.[0]
  if (typeof token !== 'string' || !/^[!-~]+$/.test(token)) return null
  const claims = parseFields(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString())
  const toMs = (seconds: unknown) => Number(seconds ?? Number.NaN) * SECOND_MS
  // A lifetime comes first, because it does not depend on the clock of this machine.
  const expiresAtMs = [
    nowMs + toMs(fields['expires_in']),
    toMs(fields['expires_on']),
    Date.parse(String(fields['token_expiry'] ?? fields['expirationTimestamp'])),
    toMs(claims['exp']),
  ].find(Number.isFinite)
  const { core } = fieldsOf(fieldsOf(json['configuration'])['properties'])
  const account = fieldsOf(core)['account'] ?? claims['upn'] ?? claims['sub']
  return { token, expiresAtMs: expiresAtMs ?? null, account: typeof account === 'string' ? account : null }
}

/** Returns the fields of a JSON object, and none for other text. */
export function parseFields(text: string): Readonly<Record<string, unknown>> {
  return fieldsOf(tryParseJson(text.trim()))
}
