/** Runs all jobs on a healthy simulated cluster, and again with one fault, each on a laptop of its own. */
import { describeError } from '#broker/base/logger'
import { World } from '#broker/testing/simulation/world/world'
import { type Laptop, SickCluster } from './sick-cluster.ts'
import { FAULTS, type SickFault } from './sick-faults.ts'
import { JOBS, type Job, READ_JOBS, type Situation } from './sick-jobs.ts'
import { TOPIC } from './sick-topic.ts'

/** The goals, for a Loupe that meets the fault and for one that knows it. */
const MAX_DELAY_MS = { first: 5_000, again: 1_000 }
const GIVE_UP_MS = 60_000
/** The services also wait for Node's event loop, which turns once for each simulated event. */
const TICK_MS = 4

export interface JobRun {
  readonly job: string
  readonly round: keyof typeof MAX_DELAY_MS
  /** How much longer than on the healthy cluster the job took. */
  readonly delayMs: number
  readonly requestCount: number
  readonly healthyRequestCount: number
  readonly problem: string | null
}

export async function runSickSeed(
  seed: number,
): Promise<{ readonly title: string; readonly runs: JobRun[] }> {
  const world = new World(seed)
  const faults = Object.entries(FAULTS)
  const [faultName, createFault] = faults[seed % faults.length] ?? ['', FAULTS['dropped packets']]
  const brokerCount = Math.round(world.dice.chance(0.6) ? 3 + world.dice.below(3) : world.dice.spread(6, 60))
  const sick = new SickCluster(world, brokerCount)
  let runs: JobRun[] | null = null
  world.director.spawn(async () => {
    await sick.start()
    world.director.every(TICK_MS, () => {})
    runs = await compare(sick, async () => createFault(sick, 1 + world.dice.below(brokerCount)))
  })
  await world.scheduler.runUntil(() => runs !== null, 1)
  return {
    title: `${faultName}, ${brokerCount} brokers, replication factor ${sick.replicationFactor}`,
    runs: runs ?? [],
  }
}

async function compare(sick: SickCluster, prepareFault: () => Promise<SickFault>): Promise<JobRun[]> {
  const { dice, director } = sick.world
  const jobs = Object.entries(JOBS)
  const healthy = {
    ...describeSituation(sick, { brokerIds: [] }),
    truth: await sick.topic.readTruth(),
    isCertain: true,
  }
  const baselines = await Promise.all(
    jobs.map(async ([, job]) => {
      const laptop = sick.openLaptop()
      const runs = { first: await measure(job, laptop, healthy), again: await measure(job, laptop, healthy) }
      laptop.close()
      return runs
    }),
  )
  const fault = await prepareFault()
  // The followers learn the high watermark of this write only later.
  if (dice.chance(0.5)) await sick.topic.write(1)
  const truth = await sick.topic.readTruth()
  const situation = { ...describeSituation(sick, fault), truth }
  const faultAtMs = dice.chance(0.5) ? 0 : 1_000
  director.after(faultAtMs, () => fault.begin())
  const runs = jobs.map(async ([name, job], index) => {
    const laptop = sick.openLaptop()
    const startMs = faultAtMs === 0 ? 1 : dice.below(2 * faultAtMs)
    await director.sleep(startMs)
    const isCertain = startMs > faultAtMs && !fault.isRepairedByCluster
    const first = await measure(job, laptop, { ...situation, isCertain })
    // The running app asks every broker for its groups.
    await director.sleep(Math.max(0, faultAtMs - startMs))
    await laptop.view.admin.listGroups().catch(() => {}) // only the findings matter
    await director.sleep(fault.isOfLink ? 15_000 : 1_000)
    const again = await measure(job, laptop, { ...situation, isCertain: !fault.isRepairedByCluster })
    laptop.close()
    return Object.entries({ first, again }).map(([key, { durationMs, requestCount, problem }]): JobRun => {
      const round = key === 'first' ? 'first' : 'again'
      const baseline = baselines[index]?.[round]
      const delayMs = Math.round(durationMs - (baseline?.durationMs ?? 0))
      // Only waiting can show that no controller answers, and only the slow broker has its groups and its sizes.
      const limitMs = fault.lacksController && name === 'health' ? MAX_DELAY_MS.first : MAX_DELAY_MS[round]
      const isLate = delayMs > limitMs && !fault.isOfLink && !(fault.isSlow && round === 'again')
      const isExcused = fault.isOfLink && round === 'first' && !(name in READ_JOBS)
      const falseAlarm = [...laptop.blamedIds].find((id) => !fault.brokerIds.includes(id))
      return {
        job: name,
        round,
        delayMs,
        requestCount,
        healthyRequestCount: baseline?.requestCount ?? 0,
        problem:
          baseline?.problem ??
          (falseAlarm === undefined ? null : `the healthy broker ${falseAlarm} was blamed`) ??
          (isExcused ? null : problem) ??
          (isLate ? `${delayMs} ms later than on the healthy cluster` : null),
      }
    })
  })
  return (await Promise.all(runs)).flat()
}

function describeSituation(sick: SickCluster, fault: Omit<SickFault, 'begin'>) {
  const { brokerIds, staleIds = [], lacksController = false } = fault
  const partitions = sick.cluster.image.topics.get(TOPIC)?.partitions ?? []
  const bypassed = sick.topic.partitions.filter((index) =>
    brokerIds.includes(partitions[index]?.leaderId ?? -1),
  )
  const isUsable = (id: number) => !brokerIds.includes(id) && !staleIds.includes(id)
  const lostPartitions = bypassed.filter((index) => !partitions[index]?.inSyncReplicas.some(isUsable))
  return { silentIds: brokerIds, bypassedPartitions: bypassed, lostPartitions, lacksController }
}

async function measure(job: Job, laptop: Laptop, situation: Situation) {
  const { process } = laptop
  const controller = new AbortController()
  const cancelTimer = process.after(GIVE_UP_MS, () => controller.abort(new RangeError('no result')))
  const [startedAtMs, countBefore] = [process.monotonicMs(), laptop.countRequests()]
  const problem = await job(laptop, situation, controller.signal).then(() => null, describeError)
  cancelTimer()
  controller.abort()
  return {
    durationMs: process.monotonicMs() - startedAtMs,
    requestCount: laptop.countRequests() - countBefore,
    problem,
  }
}
