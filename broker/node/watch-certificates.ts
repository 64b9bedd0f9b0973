/** Reloads the certificates of a listener when their files change. Open connections keep the previous certificate. */
import type { CancelTimer, Clock } from '../base/clock.ts'
import { describeError, type Logger } from '../base/logger.ts'
import { SECOND_MS } from '../base/units.ts'
import { type NodeListener, type NodeSecurity, usesTls } from '../cluster/node-security.ts'
import type { BrokerSecuritySettings } from '../config/security-settings.ts'
import type { Listener } from '../net/listener.ts'
import { readListenerTls } from './listener-security.ts'
import { tlsFilesFingerprint } from './security-files.ts'

const CHECK_INTERVAL_MS = 5 * SECOND_MS

/** Returns the function that stops the checks. Does nothing for a listener without TLS. */
export function watchCertificates(
  listener: Listener,
  definition: NodeListener,
  context: {
    readonly clock: Clock
    readonly logger: Logger
    readonly settings: BrokerSecuritySettings
    readonly security: NodeSecurity | null
  },
): CancelTimer {
  if (!usesTls(definition.protocol)) return () => {}
  const { clock, logger, settings } = context
  let version = tlsFilesFingerprint(settings)
  return clock.every(CHECK_INTERVAL_MS, () => {
    const latest = tlsFilesFingerprint(settings)
    if (latest === version) return
    version = latest
    try {
      const tls = readListenerTls(definition, context)
      if (tls !== null) listener.replaceIdentity(tls.identity)
      logger.info('certificate reloaded', { listener: definition.name, file: settings.tls.keyStore })
    } catch (error) {
      logger.warn('the changed certificate is invalid; the listener keeps the previous one', {
        listener: definition.name,
        error: describeError(error),
      })
    }
  })
}
