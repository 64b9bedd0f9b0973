/** Reloads the certificates of a listener when their files change. Open connections keep the previous certificate. */
import { type CancelTimer, type Clock, describeError, type Logger, SECOND_MS } from '../../../base/index.ts'
import {
  type ListenerSettings,
  type NodeListener,
  type NodeSecurity,
  usesTls,
} from '../../cluster/node-security.ts'
import type { BrokerSecuritySettings } from '../../config/security-settings.ts'
import type { Listener } from '../../net/listener.ts'
import { readListenerTls } from './listener-security.ts'
import { tlsFilesFingerprint } from './security-files.ts'

const CHECK_INTERVAL_MS = 5 * SECOND_MS

/**
 * Checks the certificate files periodically, and returns a function that stops the checks. Does nothing for a listener
 * without TLS.
 */
export function watchCertificates(
  listener: Listener,
  listenerSettings: NodeListener & Pick<ListenerSettings, 'tls'>,
  context: {
    readonly clock: Clock
    readonly logger: Logger
    readonly settings: BrokerSecuritySettings
    readonly security: NodeSecurity | null
  },
): CancelTimer {
  if (!usesTls(listenerSettings.protocol)) return () => {}
  const { clock, logger } = context
  const settings = { tls: { ...context.settings.tls, ...listenerSettings.tls?.stores } }
  let fingerprint = tlsFilesFingerprint(settings)
  return clock.every(CHECK_INTERVAL_MS, () => {
    const latestFingerprint = tlsFilesFingerprint(settings)
    if (latestFingerprint === fingerprint) return
    fingerprint = latestFingerprint
    try {
      const tls = readListenerTls(listenerSettings, context)
      if (tls !== null) listener.replaceIdentity(tls.identity)
      logger.info('certificate reloaded', { listener: listenerSettings.name, file: settings.tls.keyStore })
    } catch (error) {
      logger.warn('the changed certificate is invalid; the listener keeps the previous one', {
        listener: listenerSettings.name,
        error: describeError(error),
      })
    }
  })
}
