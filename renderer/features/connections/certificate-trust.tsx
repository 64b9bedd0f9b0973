/** Shows a certificate that no known CA has signed, and the certificates that the user has trusted one by one. */
import type { PinnedCertificates, UnknownCertificate } from '#contract/types/certificates'
import { Timestamp } from '../../domain/values/values.tsx'
import { Button } from '../../ui/button.tsx'

/** An address has one certificate, so the new one ends the trust in the earlier one. */
export function addPin(
  { address, fingerprint }: UnknownCertificate,
  pins: PinnedCertificates = [],
): PinnedCertificates {
  return [...pins.filter((pin) => pin.address !== address), { address, fingerprint }]
}

export function CertificateOffer(props: {
  readonly certificate: UnknownCertificate
  readonly onTrust: () => void
}) {
  const { address, subject, names, issuer, validUntilMs, fingerprint, hasChanged } = props.certificate
  const facts = [
    ['Issued to', subject || 'No name'],
    ['Host names', names || 'None'],
    ['Signed by', issuer],
    ['Valid until', <Timestamp key="time" ms={validUntilMs} form="full" />],
    ['SHA-256', fingerprint],
  ] as const
  return (
    <div className="test-certificate" role="group" aria-label={`Certificate of ${address}`}>
      {facts.map(([label, value]) => (
        <div key={label} className="test-fix">
          <span>{label}</span>
          <span className="mono">{value}</span>
        </div>
      ))}
      <p className="test-hint">
        {hasChanged && 'The certificate was renewed, or a different server is responding. '}Ask the owner of
        the server for the fingerprint, and compare it. Loupe has not sent a password to this server.
      </p>
      <Button onClick={props.onTrust}>Trust this certificate</Button>
    </div>
  )
}

export function PinnedCertificateList(props: {
  readonly pins: PinnedCertificates | undefined
  readonly onChange: (pins: PinnedCertificates) => void
}) {
  const { pins = [], onChange } = props
  if (pins.length === 0) return null
  return (
    <ul className="pinned-certificates" aria-label="Certificates that you have trusted">
      {pins.map((pin) => (
        <li key={pin.address} className="row">
          <span className="fill truncate" title={`SHA-256 ${pin.fingerprint}`}>
            Trusted at <span className="mono">{pin.address}</span>{' '}
            <span className="mono muted">{pin.fingerprint}</span>
          </span>
          <Button
            variant="quiet"
            isSmall
            aria-label={`Stop trusting the certificate of ${pin.address}`}
            onClick={() => onChange(pins.filter((each) => each !== pin))}
          >
            Stop trusting
          </Button>
        </li>
      ))}
    </ul>
  )
}
