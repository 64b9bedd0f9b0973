import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { IS_SEARCH, listSeeds } from '#broker/testing/case-counts'
import { KEPT_SEEDS } from '../simulation/kept-seeds.ts'
import { SeedRunner } from '../simulation/seed-runner.ts'

/** The gate runs the kept seeds alone. */
const SEEDS = IS_SEARCH ? listSeeds(80) : KEPT_SEEDS

const runner = new SeedRunner()
afterAll(() => runner.close())

function simulate(...args: string[]) {
  const script = path.join(import.meta.dirname, '../simulation/simulate.ts')
  return spawnSync(process.execPath, [script, ...args], { encoding: 'utf8', maxBuffer: 2 ** 26 })
}

describe('the simulation', () => {
  it.each(SEEDS)('holds all invariants with seed %i', async (seed) => {
    const { failure, counts } = await runner.run({ seed, without: [] })
    expect(failure, `npm run simulate -- --seed ${seed} --trace`).toBeNull()
    expect(counts['acknowledged records']).toBeGreaterThan(0)
  })

  it('replays a seed exactly, in another process and with a trace', async () => {
    const { hash } = await runner.run({ seed: 2, without: [] })
    const { stdout, status } = simulate('--seed', '2', '--trace')
    expect(stdout).toContain(`seed 2 passed, with the hash ${hash.toString(16)}\n`)
    expect([status, stdout.trimEnd().split('\n').at(-1)]).toEqual([0, '1 seeds, 0 failed'])
    expect((await runner.run({ seed: 2, without: [0, 1, 2] })).hash).not.toBe(hash)
  })

  it('refuses a count that is no whole number', () => {
    expect(simulate('--seeds', 'many')).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('whole number'),
    })
  })
})
