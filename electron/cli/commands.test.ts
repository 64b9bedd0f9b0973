import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { contract } from '#contract'
import { COMMAND_LOADERS, loadCommands } from './commands.ts'

const WITHOUT_COMMAND = {
  'it changes only what the app shows or remembers':
    'connections.retry connections.disconnect connections.keepHistory experiments.remove clients.forget jobs.dismiss metrics.pin sql.pin sql.save sql.addFile sql.deleteSnapshots views.remove views.save views.setStar workspace.write changes.unstage',
  'it belongs to the tour of the app': 'localCluster.startDemoServices localCluster.removeDemo',
  'it opens something on the desktop': 'system.installCommand system.chooseFolder system.showFile',
  'other programs must not reveal a secret or loosen a protection':
    'connections.export connect.storeSecrets settings.update',
  '`connections add` takes a file': 'connections.import',
  'it is a flag of `loupe cluster`':
    'localCluster.configure localCluster.setRacks localCluster.setRemoteTier localCluster.secure localCluster.allowContainers localCluster.demo',
  'scripts break a cluster through its control port':
    'localCluster.rollingRestart localCluster.cancelRollingRestart localCluster.addBroker localCluster.removeBroker localCluster.cancelBrokerRemoval localCluster.cutOff localCluster.delayRacks localCluster.rack localCluster.reset experiments.run',
  '`produce`, `import` and `copy` write records': 'producing.send producing.startRun sql.produce',
  'it steers a job of the app; a command has flags and Ctrl-C':
    'system.cancelLogin producing.changeRun copy.adjust clients.stopRun jobs.pause offsets.applyWhenEmpty offsets.stopWaiting',
  '`faults` adds and removes rules, and removes a member':
    'clients.turnRuleOn clients.turnRuleOff offsets.removeMember',
  '`groups describe`, `groups reset`, `groups delete` and `undo` cover it':
    'offsets.saveSnapshot offsets.restore recovery.skipRecord',
  'alerts run in the app; scripts have `health`':
    'metrics.addEndpoint metrics.removeEndpoint metrics.saveRule metrics.deleteRule metrics.setWebhook',
  'the command manages the plugin folder itself, and `connect` runs a worker':
    'javaPlugins.configure javaPlugins.control javaPlugins.upload javaPlugins.add javaPlugins.remove javaPlugins.setOwnWorker',
  '`mirror` and `apply` take a file, and `promote` copies schemas':
    'mirror.create mirror.resume mirror.complete mirror.copySchemas',
  'it saves a file; a command prints': 'streamDebug.exportState sql.export configFiles.save messages.export',
}

it('has a command for each mutation of the contract, or a reason', () => {
  const source = fs
    .globSync(path.join(import.meta.dirname, '**/!(*.test).ts'))
    .map((file) => fs.readFileSync(file, 'utf8').replaceAll(/\s/g, ''))
    .join()
  const mutations = Object.entries(contract).flatMap(([area, methods]) =>
    Object.entries(methods).flatMap(([name, { kind }]) => (kind === 'mutation' ? `${area}.${name}` : [])),
  )
  expect(mutations.filter((name) => !source.includes(`${name}(`)).toSorted()).toEqual(
    Object.values(WITHOUT_COMMAND).join(' ').split(' ').toSorted(),
  )
})

it('lists each command under its name', async () => {
  expect((await loadCommands()).map(({ usage }) => usage.split(' ')[0])).toEqual(Object.keys(COMMAND_LOADERS))
  expect(await loadCommands('topics')).toHaveLength(1)
}, 60_000)
