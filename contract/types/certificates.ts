/** The certificates that the user trusts one by one, because no known CA has signed them. */
import { z } from 'zod'

/** Maximum number of single certificates that a connection trusts. */
const MAX_PINNED_CERTIFICATES = 200

const PinnedCertificate = z.object({
  /** `host:port` */
  address: z.string().max(300),
  /** SHA-256, as OpenSSL prints it. */
  fingerprint: z.string().regex(/^[\dA-F]{2}(:[\dA-F]{2}){31}$/),
})

/** The trusted certificate of each address. */
export const PinnedCertificates = z.array(PinnedCertificate).max(MAX_PINNED_CERTIFICATES)
export type PinnedCertificates = z.infer<typeof PinnedCertificates>

/** A certificate that the connection test shows. The server has chosen its texts. */
export const UnknownCertificate = PinnedCertificate.extend({
  subject: z.string(),
  names: z.string(),
  issuer: z.string(),
  validUntilMs: z.number(),
  /** True if the connection trusts another certificate at this address. */
  hasChanged: z.boolean(),
})
export type UnknownCertificate = z.infer<typeof UnknownCertificate>
