/** Recognises the receiver of alerts by its address. */
import type { WebhookKind } from '#contract/kafka/metrics'

/** The name of each kind, in the order of the dialog. */
export const WEBHOOK_LABELS: Readonly<Record<WebhookKind, string>> = {
  slack: 'Slack',
  teams: 'Microsoft Teams',
  discord: 'Discord',
  googleChat: 'Google Chat',
  pagerDuty: 'PagerDuty',
  alertmanager: 'Alertmanager',
  json: 'Plain JSON',
}

const DOMAINS: readonly (readonly [WebhookKind, ...string[]])[] = [
  ['slack', 'hooks.slack.com', 'hooks.slack-gov.com'],
  [
    'teams',
    'logic.azure.com',
    'logic.azure.us',
    'api.powerplatform.com',
    'api.flow.microsoft.com',
    'webhook.office.com',
  ],
  ['discord', 'discord.com', 'discordapp.com'],
  ['googleChat', 'chat.googleapis.com'],
  ['pagerDuty', 'events.pagerduty.com', 'events.eu.pagerduty.com'],
]
const ALERTMANAGER_PORT = '9093'

/** Returns `json` for an address that names no known product. */
export function findWebhookKind(address: string): WebhookKind {
  if (!URL.canParse(address)) return 'json'
  const { hostname, port, pathname } = new URL(address)
  const [kind] =
    DOMAINS.find(([, ...domains]) => domains.some((each) => `.${hostname}`.endsWith(`.${each}`))) ?? []
  // Discord takes Slack's format at this path.
  if (kind === 'discord' && pathname.endsWith('/slack')) return 'slack'
  if (kind !== undefined) return kind
  const isAlertmanagerHome =
    pathname === '/' && (port === ALERTMANAGER_PORT || hostname.includes('alertmanager'))
  return isAlertmanagerHome || /\/api\/v[12]\/alerts\/?$/.test(pathname) ? 'alertmanager' : 'json'
}

/** Returns the integration key in an address like PagerDuty's "Integration URL", or null. */
export function findRoutingKey(address: string): string | null {
  return /\/integration\/(\w+)\/enqueue/.exec(address)?.[1] ?? null
}
