/** Recognises the secrets in a config: by the name of a setting, and inside compound values. In doubt, a value is a secret. */

const SECRET_NAME =
  /(pass(word|wd|phrase|code)|(^|\.)(pwd|pass|pw|pat|sas|jwt|sig|signature|cookie|bearer)|secret|token|credential|creds|user\.?info|jaas\.config|keyfile|keytab|authorization|webhook(\.url)?|(secret|access|private|api|app|application|account|keystore|master|shared|sas|auth|licen[cs]e|encryption|signing|hmac|subscription|client|customer|ssl|tls|ssh|storage|service|admin|ingest)\.?key)s?(\.(json|base64|pem|value|string|text|content|data|old|new)|\.?\d+)?$/

/** `NAME=` in a URL, a connection string or a JAAS line, and `NAME:` in JSON or a list of headers. */
const PAIR =
  /(?<![\w.-])([\w.-]{1,100})["']?[ \t]{0,8}([=:])[ \t]{0,8}(?:(?:basic|bearer|token|apikey|splunk) )?/gi
const QUOTED_VALUE = /^(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|\{((?:[^}]|\}\})*)\})/
const REFERENCE = /\$\{[\w-]{1,50}:[^}]{0,1000}\}/g

/** The first group of each is the secret. */
const SECRET_PARTS = [
  // The user part of a URL. People do not always escape `/` and `@` there.
  /:\/\/[^\s/:@]{0,200}(?:@[\w.-]{1,200})?:(?!\d{1,5}[/?;,])([^\s@]{1,2000}(?:@[^\s/?;,@]{0,200}){0,8})@/dg,
  /https?:\/\/([\w-]{16,500}):?@/dg,
  /rediss?:\/\/([^\s/:@]{1,500})@/dg,
  /jdbc:oracle:\w{1,10}:[^\s/@]{1,200}\/("[^"]{1,500}"|\S{1,500})@/dgi,
  /^[\w.-]{1,200}:(\S{1,500})@(?:tcp|unix)\(/dg,
  /hooks\.slack\.com\/services\/([\w/]+)/dg,
  /[?&](?:key|code|auth)=([^&\s"]+)/dgi,
  /(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----[^]*?(?:-----END [A-Z ]{0,20}KEY-----|$))/dg,
]

/** True if the whole value of this setting is a secret. */
export function isSecretSetting(name: string): boolean {
  return (
    SECRET_NAME.test(name.replaceAll(/(?<=[a-z])(?=[A-Z])|[_-]/g, '.').toLowerCase()) ||
    // Hadoop puts the host of an Azure account after the name.
    /password$|^confluent\.license$|fs\.azure\.(account\.(key|oauth2\.client\.secret)|sas\.fixed\.token)\./i.test(
      name,
    )
  )
}

/** Replaces the secrets in a value. References such as `${file:…}` stay. `isWhole` says that all of it is a secret. */
export function replaceSecretParts(
  value: string,
  isWhole: boolean,
  replace: (secret: string) => string,
): string {
  const text = value.replace(REFERENCE, ({ length }) => '\0'.repeat(length))
  const ranges: readonly Range[] = isWhole && text === value ? [[0, value.length]] : findRanges(text)
  let result = ''
  let position = 0
  for (const [start, end] of ranges) {
    const from = Math.max(start, position)
    const secret = text.slice(from, end)
    if (/^(true|false|)$/.test(secret) || secret.includes('\0')) continue
    result += value.slice(position, from) + replace(secret)
    position = end
  }
  return result + value.slice(position)
}

/** Returns the secrets in the value of a setting. A secret such as a JAAS line can contain further ones. */
export function listSecretParts(name: string, value: string): string[] {
  const secrets = new Set<string>()
  for (const isWhole of [isSecretSetting(name), false])
    replaceSecretParts(value, isWhole, (secret) => String(secrets.add(secret).size))
  return [...secrets]
}

type Range = readonly [start: number, end: number]

function findRanges(text: string): Range[] {
  const ranges: Range[] = SECRET_PARTS.flatMap((pattern) =>
    [...text.matchAll(pattern)].map(({ indices }) => indices?.[1] ?? ([0, 0] as const)),
  )
  const ordinaryNames = new Set<string>()
  for (const { 0: prefix, 1: name = '', 2: separator, index } of text.matchAll(PAIR)) {
    if (ordinaryNames.has(name) || !isSecretSetting(name)) {
      ordinaryNames.add(name)
      continue
    }
    const previous = text[index - 1] ?? ''
    // After `/` or `@`, the name is that of a user or a host.
    if (separator === ':' && /[/@]/.test(previous)) continue
    const start = index + prefix.length
    const rest = text.slice(start)
    const quoted = QUOTED_VALUE.exec(rest)?.[0]
    // A list such as `token:string,password:pw` renames or casts fields.
    if (separator === ':' && quoted === undefined && !/[- ]|^(authorization|cookie|apikey)/i.test(prefix))
      continue
    if (quoted !== undefined) ranges.push([start + 1, start + quoted.length - 1])
    else if (separator === ':') ranges.push([start, start + rest.search(/[,|"\r\n]|$/)])
    else
      ranges.push([
        start,
        start + rest.search(/[?&]/.test(previous) ? /&|$/ : /[;\r\n]|[\s,&][\w.-]{1,100}=|$/),
      ])
  }
  return ranges.sort((a, b) => a[0] - b[0] || b[1] - a[1])
}
