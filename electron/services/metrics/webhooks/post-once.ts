/** Sends one post to a webhook, and tells which refusals last. */
import { MIB } from '#broker/base'
import { NetworkError } from '#broker/base/runtime'
import { findServiceError, splitLogin } from '#broker/system'
import type { Platform } from '../../../platform/platform.ts'
import { requestText } from '../http-text.ts'
import type { StoredWebhook } from '../metrics-settings.ts'
import { findProxy } from './environment-proxy.ts'
import type { Post, Receiver } from './webhook-posts.ts'

/** The receiver refuses this one body, so another attempt would only hold up the others. */
export const BODY_REFUSALS = [400, 413, 422]
/** The webhook was deleted, or its token revoked. Discord and Slack restrict a sender that keeps calling it. */
export const WEBHOOK_REFUSALS = [401, 403, 404, 405, 410]

/** A webhook with its secrets in plain text. */
export interface OpenWebhook extends Receiver {
  readonly stored: StoredWebhook
}

/** Rejects if the secrets were encrypted with another key. */
export async function openWebhook(
  stored: StoredWebhook,
  cipher: Platform['secretCipher'],
): Promise<OpenWebhook> {
  const { kind, encryptedUrl, encryptedRoutingKey } = stored
  return {
    kind,
    stored,
    url: await cipher.decrypt(encryptedUrl),
    routingKey: encryptedRoutingKey === undefined ? null : await cipher.decrypt(encryptedRoutingKey),
  }
}

/** @throws AppError that names only the host and the proxy. */
export async function postOnce(
  { stored }: OpenWebhook,
  { url, json }: Post,
  signal: AbortSignal,
): Promise<void> {
  const request = { ...splitLogin(url), json, maxBytes: MIB, signal }
  try {
    await requestText({ ...request, proxy: findProxy(url, process.env) }, () => {})
  } catch (error) {
    // A webhook of 0.6.0 has worked without the proxy, and many proxies open no tunnel for plain HTTP.
    const mayGoDirect = stored.usesProxy !== true || new URL(url).protocol === 'http:'
    const { cause } = findServiceError(error) ?? {}
    const isProxyAtFault =
      cause instanceof NetworkError ? cause.code === 'PROXY' : findServiceError(error) === null
    if (!mayGoDirect || !isProxyAtFault || signal.aborted) throw error
    await requestText(request, () => {}).catch((directError: unknown) => {
      throw findServiceError(directError)?.failure === 'refused' ? directError : error
    })
  }
}
