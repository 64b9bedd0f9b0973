/**
 * Turns a notification into the HTTP posts that each kind of receiver understands. Names of rules, groups and topics are
 * users' text, so no receiver may read them as markup or as a mention.
 */
import { createHash } from 'node:crypto'
import { assertNever, MINUTE_MS } from '#broker/base'
import type { WebhookKind } from '#contract/kafka/metrics'
import type { AlertChange } from '../alert-checker.ts'
import { describeAlerts } from '../describe-alerts.ts'

/** Alertmanager ends an alert that is not sent again in time. Like Prometheus, Loupe allows three refreshes to fail. */
export const ALERTMANAGER_REFRESH_MS = MINUTE_MS
const ALERTMANAGER_LIFETIME_MS = 4 * ALERTMANAGER_REFRESH_MS
const MAX_DISCORD_CHARACTERS = 2_000
const MAX_PAGERDUTY_SUMMARY_CHARACTERS = 1_024
/** Well below the limits of Slack, Google Chat and Teams. */
const MAX_CHAT_CHARACTERS = 3_800

export interface Receiver {
  readonly kind: WebhookKind
  readonly url: string
  /** PagerDuty's integration key. */
  readonly routingKey: string | null
}

/** Alerts of one rule that have changed in the same way, the worst first. Without alerts, it is the test of a webhook. */
export interface Notification {
  readonly connectionId: string
  readonly clusterName: string
  readonly alerts: readonly AlertChange[]
}

export interface Post {
  readonly url: string
  readonly json: object
  /** Set for PagerDuty. */
  readonly incident?: { readonly dedupKey: string; readonly action: IncidentAction }
}

type IncidentAction = 'trigger' | 'resolve'

/** True if the receiver keeps an alert open until it is told of its end. */
export function keepsAlerts(kind: WebhookKind): boolean {
  return kind === 'pagerDuty' || kind === 'alertmanager'
}

export function toPosts(receiver: Receiver, notification: Notification, nowMs: number): Post[] {
  const { kind, url } = receiver
  const { clusterName, alerts } = notification
  const [alert] = alerts
  const { title, body } = describe(notification)
  const text = alert === undefined ? body : `${title}. ${body}`
  const chatText = cut(text, MAX_CHAT_CHARACTERS)
  switch (kind) {
    case 'json': {
      if (alert === undefined) return [{ url, json: { status: 'test', text } }]
      const series = alerts.map(({ subject, value }) => ({ subject, value }))
      const status = alert.endedAtMs === null ? 'firing' : 'resolved'
      return [{ url, json: { status, text, cluster: clusterName, ...alert, alerts: series } }]
    }
    case 'slack': {
      const escaped = chatText.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
      return [{ url, json: { text: escaped, mrkdwn: false } }]
    }
    case 'discord': {
      const content = cut(text.replace(/[\\*_~`|<>[\]#]/g, '\\$&'), MAX_DISCORD_CHARACTERS)
      return [{ url, json: { content, allowed_mentions: { parse: [] } } }]
    }
    case 'googleChat':
      // Google Chat has no escapes. A code block turns its markup off, and a space of no width breaks `<users/all>`.
      return [
        { url, json: { text: `\`\`\`${chatText.replaceAll('`', "'").replaceAll('<', '<\u200B')}\`\`\`` } },
      ]
    case 'teams':
      return [{ url, json: toAdaptiveCard(title, cut(body, MAX_CHAT_CHARACTERS)) }]
    case 'pagerDuty':
      return toPagerDutyEvents(receiver, notification)
    case 'alertmanager':
      return [toAlertmanagerPost(url, notification, nowMs)]
    default:
      return assertNever(kind)
  }
}

/** Returns the keys of the incidents that `posts` are about, or only of those with this action. */
export function listIncidents(posts: readonly Post[], action?: IncidentAction): string[] {
  return posts.flatMap(({ incident }) =>
    incident && (action ?? incident.action) === incident.action ? incident.dedupKey : [],
  )
}

/** Identifies the incident of an alert, or that of the test. */
export function toDedupKey(connectionId: string, alert: AlertChange | undefined): string {
  const identity = JSON.stringify([connectionId, alert?.ruleId, alert?.subject, alert?.startedAtMs])
  return createHash('sha256').update(identity).digest('hex')
}

export function toPagerDutyEnd(receiver: Receiver, dedupKey: string): Post {
  return toPagerDutyPost(receiver, { dedupKey, action: 'resolve' })
}

function toPagerDutyPost(
  { url, routingKey }: Receiver,
  incident: NonNullable<Post['incident']>,
  payload?: object,
): Post {
  return {
    url: url.replace(/\/integration\/\w+\/enqueue.*/, '/v2/enqueue'),
    json: {
      routing_key: routingKey,
      event_action: incident.action,
      dedup_key: incident.dedupKey,
      ...(payload && { payload }),
    },
    incident,
  }
}

function describe({ alerts, clusterName }: Notification): { title: string; body: string } {
  const [alert] = alerts
  return alert === undefined
    ? { title: 'Test', body: `Loupe will send the alerts of ${clusterName} here.` }
    : describeAlerts(alert, alerts, clusterName)
}

/** A `TextBlock` would be read as Markdown, and a `TextRun` is not. */
function toAdaptiveCard(title: string, body: string): object {
  const toBlock = (text: string, weight: string) => ({
    type: 'RichTextBlock',
    inlines: [{ type: 'TextRun', text, weight }],
  })
  const content = {
    $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
    type: 'AdaptiveCard',
    version: '1.2',
    body: [toBlock(title, 'Bolder'), toBlock(body, 'Default')],
  }
  return {
    type: 'message',
    attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content }],
  }
}

/** Each series ends by itself, so it is an event of its own. The test opens an alert of the lowest severity, and resolves it. */
function toPagerDutyEvents(receiver: Receiver, notification: Notification): Post[] {
  const { connectionId, clusterName, alerts } = notification
  const toEvent = (alert: AlertChange | undefined, action: IncidentAction): Post => {
    const { title, body } = describe({ ...notification, alerts: alert === undefined ? [] : [alert] })
    const payload = {
      summary: cut(`${title}. ${body}`, MAX_PAGERDUTY_SUMMARY_CHARACTERS),
      source: clusterName,
      severity: alert?.severity ?? 'info',
      ...(alert && { class: alert.metric, custom_details: { subject: alert.subject, value: alert.value } }),
    }
    const incident = { dedupKey: toDedupKey(connectionId, alert), action }
    return toPagerDutyPost(receiver, incident, action === 'trigger' ? payload : undefined)
  }
  if (alerts.length === 0) return [toEvent(undefined, 'trigger'), toEvent(undefined, 'resolve')]
  return alerts.map((alert) => toEvent(alert, alert.endedAtMs === null ? 'trigger' : 'resolve'))
}

/** The labels identify an alert, so they contain nothing that changes while it fires. */
function toAlertmanagerPost(address: string, notification: Notification, nowMs: number): Post {
  const { clusterName: cluster, alerts } = notification
  const url = new URL(address)
  url.pathname = `${url.pathname.replace(/(\/api\/v[12]\/alerts)?\/?$/, '')}/api/v2/alerts`
  const toAlert = (alert: AlertChange | undefined) => {
    const { title, body } = describe({ ...notification, alerts: alert === undefined ? [] : [alert] })
    const { name = 'Loupe test', severity = 'info', subject, ruleId, startedAtMs = nowMs } = alert ?? {}
    const endsAtMs = alert?.endedAtMs ?? nowMs + (alert ? ALERTMANAGER_LIFETIME_MS : ALERTMANAGER_REFRESH_MS)
    return {
      labels: {
        alertname: name,
        severity,
        cluster,
        source: 'loupe',
        rule: ruleId,
        ...(subject && { subject }),
      },
      annotations: { summary: title, description: body },
      // The clock of the laptop can have gone back, and Alertmanager refuses an alert that ends before it starts.
      startsAt: new Date(Math.min(startedAtMs, endsAtMs)).toISOString(),
      endsAt: new Date(endsAtMs).toISOString(),
    }
  }
  return { url: url.href, json: alerts.length === 0 ? [toAlert(undefined)] : alerts.map(toAlert) }
}

function cut(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1).replace(/[\uD800-\uDBFF]$/, '')}…`
}
