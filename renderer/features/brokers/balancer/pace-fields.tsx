import { MIB } from '#broker/base'
import { MAX_WAVE_REPLICAS, type Pace } from '#contract/kafka/balancer'
import { NumberField } from '../../../ui/fields/number-field.tsx'

const MAX_MIB_PER_SECOND = 1_000_000

export function PaceFields({
  pace,
  onChange,
}: {
  readonly pace: Pace
  readonly onChange: (pace: Pace) => void
}) {
  return (
    <div className="form-columns">
      <NumberField
        label="MiB/s per broker"
        min={1}
        max={MAX_MIB_PER_SECOND}
        value={Math.ceil(pace.bytesPerSecond / MIB)}
        isRequired
        onChange={(rate) => onChange({ ...pace, bytesPerSecond: rate * MIB })}
      />
      <NumberField
        label="Replicas per wave"
        min={1}
        max={MAX_WAVE_REPLICAS}
        value={pace.waveReplicaCount}
        isRequired
        onChange={(waveReplicaCount) => onChange({ ...pace, waveReplicaCount })}
      />
    </div>
  )
}
