/** The CPU time and the memory of the app with three brokers and no window, without and with the demo. */
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Build, measureCpuRate, withBuild, withLoupe } from '../loupe-process.ts'
import { type Metric, readResidentMemoryMb } from '../metric.ts'

const SETTLE_MS = 35_000
/** A multiple of the samplers' interval. */
const MEASUREMENT_MS = 30_000

export function run(): Promise<readonly Metric[] | null> {
  // Both apps together use a fraction of one core, so they can run at the same time.
  return withBuild(async (build) =>
    (await Promise.all([measureApp(build, false), measureApp(build, true)])).flat(),
  )
}

function measureApp({ checkout, folder }: Build, hasDemo: boolean): Promise<readonly Metric[]> {
  const name = hasDemo ? 'app with the demo' : 'idle app'
  const command = `headless --headless --port=0 --cluster-port=0${hasDemo ? '' : ' --no-demo'}`
  return withLoupe({ checkout, folder: path.join(folder, name) }, command, async (app) => {
    await sleep(SETTLE_MS)
    return [
      {
        metric: `${name}, CPU`,
        unit: 'CPU-ms/s',
        value: await measureCpuRate(app, MEASUREMENT_MS),
        budget: hasDemo ? 30 : 5,
      },
      {
        metric: `${name}, resident memory`,
        unit: 'MB',
        value: readResidentMemoryMb(app.pid) ?? Number.NaN,
        ...(hasDemo ? {} : { budget: 250 }),
      },
    ]
  })
}
