/** The logins with the command of a cloud. */
const OAUTH = { protocol: 'SASL_SSL', mechanism: 'OAUTHBEARER' } as const

/** Unlike `print-access-token`, this command also prints the account and the expiry. */
export const GOOGLE_LOGIN = {
  ...OAUTH,
  tokenSource: 'google',
  tokenCommand: 'gcloud config config-helper --format=json',
} as const

/** Event Hubs wants a token for its namespace. */
export function toAzureLogin(bootstrapServers: string) {
  const host =
    /^\s*([\w-]+\.servicebus\.[a-z.]+)/i.exec(bootstrapServers)?.[1] ?? 'NAMESPACE.servicebus.windows.net'
  return {
    ...OAUTH,
    tokenSource: 'command',
    tokenCommand: `az account get-access-token --output json --resource https://${host}`,
  } as const
}

/** What the file of a login contains. The first two have no file. */
export const CREDENTIAL_LABELS = {
  client: '',
  password: '',
  'client-assertion': 'Private key or assertion',
  'jwt-bearer': 'Private key or assertion',
  'refresh-token': 'Refresh token',
  token: 'Access token',
} as const
