import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { openLocalCluster } from '../../launch/start-cluster.ts'
import { createTemporaryFolder } from '../../testing/temporary-folder.ts'

const dataDir = createTemporaryFolder()

describe('the supervisor', () => {
  it.each(['start', 'stop', 'kill', 'restart'] as const)(
    'rejects `%s` for an unknown node, and lists the existing nodes in the error',
    async (action) => {
      const cluster = openLocalCluster({
        brokers: 1,
        port: 0,
        isPortStrict: true,
        dataDir: path.join(dataDir, action),
        ephemeral: true,
        profile: 'kafka',
      })
      await expect(cluster.act(7, action)).rejects.toMatchObject({
        name: 'NodeStartError',
        code: 'NO_SUCH_NODE',
        message: 'There is no node 7; the nodes are 1 and 101',
      })
      await cluster.dispose()
    },
  )

  describe('with invalid arguments', () => {
    let cluster: ReturnType<typeof openLocalCluster>
    beforeAll(() => {
      cluster = openLocalCluster({
        brokers: 2,
        port: 0,
        isPortStrict: true,
        dataDir: path.join(dataDir, 'asked'),
        ephemeral: true,
        profile: 'kafka',
      })
    })
    afterAll(() => cluster.dispose())

    it.each(['zap', 'freeze', '', undefined, 1])(
      'rejects the action %j, and lists the valid actions in the error',
      async (action) => {
        // JavaScript callers can pass values that the types do not allow.
        await expect(cluster.act(2, action as 'kill')).rejects.toMatchObject({
          name: 'NodeStartError',
          code: 'NO_SUCH_ACTION',
          message: expect.stringContaining('the actions are start, stop, kill, restart, unfreeze'),
        })
      },
    )

    it.each([
      [undefined, 'a list of lists of node ids'],
      [2, 'a list of lists of node ids'],
      [[2], 'a list of lists of node ids'],
      [[['2'], [1]], 'a list of lists of node ids'],
      [[[1, 2], [2]], 'in one group only'],
      [[[1, 1], [2]], 'in one group only'],
      [[[2]], 'at least two groups'],
      [[[1, 2, 101], []], 'at least two groups'],
    ])('rejects a network partition with the node groups %j, and explains why', (groups, message) => {
      expect(() => cluster.cutOff(groups as number[][])).toThrow(
        expect.objectContaining({ name: 'NodeStartError', message: expect.stringContaining(message) }),
      )
      expect(cluster.faults.groups).toEqual([])
    })

    it('rejects a network partition whose node groups contain an unknown node', () => {
      expect(() => cluster.cutOff([[7], [1]])).toThrow('There is no node 7')
      cluster.cutOff([[2], [1, 101]])
      cluster.cutOff([])
      expect(cluster.faults.groups).toEqual([])
    })

    it.each(['x', -1, 10_001, Number.NaN, undefined, null])('rejects the disk latency %j', (latencyMs) => {
      expect(() => cluster.slowDisk(2, latencyMs as number)).toThrow(
        expect.objectContaining({ name: 'NodeStartError', code: 'INVALID_LATENCY' }),
      )
      expect(cluster.faults.getDiskLatencyMs(2)).toBe(0)
    })

    it.each(['x', -1, 0, Number.NaN, 1e12])('rejects a freeze of %j ms', (durationMs) => {
      expect(() => cluster.freeze(2, durationMs as number)).toThrow(
        expect.objectContaining({ name: 'NodeStartError', code: 'INVALID_TIME' }),
      )
    })
  })

  describe('with an existing data directory', () => {
    const prepareDataDirectory = (name: string, subdirectories: readonly string[]) => {
      for (const subdirectory of subdirectories)
        fs.mkdirSync(path.join(dataDir, name, subdirectory), { recursive: true })
      return (layout: { controllers?: number; combined?: boolean; brokers?: number } = {}) =>
        openLocalCluster({
          brokers: 3,
          port: 0,
          isPortStrict: true,
          dataDir: path.join(dataDir, name),
          ephemeral: false,
          profile: 'kafka',
          ...layout,
        })
    }
    const readRolesAndDispose = async (cluster: ReturnType<typeof openLocalCluster>) => {
      const roles = cluster.nodes.map(({ nodeId, role }) => `${nodeId} ${role}`)
      await cluster.dispose()
      return roles
    }
    const DEDICATED_ROLES = [
      '101 controller',
      '102 controller',
      '103 controller',
      '1 broker',
      '2 broker',
      '3 broker',
    ]
    const COMBINED_ROLES = ['1 combined', '2 combined', '3 combined']

    it('reuses the stored controller layout and rejects options that conflict with it', async () => {
      const openCluster = prepareDataDirectory('own', [
        'node-1',
        'node-2',
        'node-101',
        'node-102',
        'node-103',
      ])
      expect(await readRolesAndDispose(openCluster())).toEqual(DEDICATED_ROLES)
      expect(await readRolesAndDispose(openCluster({ controllers: 3, combined: false }))).toEqual(
        DEDICATED_ROLES,
      )
      const hint = 'separate controllers: open it with --controllers 3, or omit --combined and --controllers.'
      expect(() => openCluster({ controllers: 1 })).toThrow(hint)
      expect(() => openCluster({ combined: true })).toThrow(hint)
      expect(await readRolesAndDispose(openCluster())).toEqual(DEDICATED_ROLES) // The failed attempts did not leave the directory locked.
    })

    it('reuses a stored layout with combined nodes and rejects options that conflict with it', async () => {
      const openCluster = prepareDataDirectory('combined', [
        'node-1/metadata',
        'node-2/metadata',
        'node-3/metadata',
      ])
      expect(await readRolesAndDispose(openCluster())).toEqual(COMBINED_ROLES)
      expect(await readRolesAndDispose(openCluster({ combined: true }))).toEqual(COMBINED_ROLES)
      expect(await readRolesAndDispose(openCluster({ controllers: 3 }))).toEqual(COMBINED_ROLES)
      const hint = 'open it with --combined --controllers 3, or omit --combined and --controllers.'
      expect(() => openCluster({ combined: true, controllers: 1 })).toThrow(hint)
      expect(() => openCluster({ combined: false })).toThrow(hint)
      expect(() => openCluster({ brokers: 2 })).toThrow(
        '3 controllers need at least 3 brokers (--brokers), not 2.',
      )
    })

    it('rejects a data directory with too many controllers', () => {
      const openCluster = prepareDataDirectory('many', ['node-150'])
      expect(() => openCluster()).toThrow('contains data of 50 controllers: a local cluster has at most 5.')
    })
  })
})
