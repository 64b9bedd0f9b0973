/**
 * Asks everything with random ACLs, and compares each answer with that of the super user. `LOUPE_SEEDS` and
 * `LOUPE_FIRST_SEED` select the logins. Seed 0 is a developer who may use the topics and groups of one team.
 */

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { KafkaClient } from '#broker/client'
import { listSeeds } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { Backend } from '../../electron/cli/call.ts'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { type CountingProxy, startCountingProxy } from '../../electron/testing/counting-proxy.ts'
import {
  REQUIRES_APACHE_KAFKA,
  startApacheListeners,
} from '../../electron/testing/rights/apache-listeners.ts'
import { type Answer, findUntruths, listGaps } from '../../electron/testing/rights/find-untruths.ts'
import {
  type Asker,
  askAll,
  listCommandQuestions,
  listMethodQuestions,
  listToolQuestions,
  type Questions,
} from '../../electron/testing/rights/questions.ts'
import {
  drawRules,
  fillCluster,
  grant,
  type Listeners,
  saveConnection,
  startLoupeListeners,
  TEAM_RULES,
} from '../../electron/testing/rights/shared-cluster.ts'
import { holdDisk, holdTime, RECORD_AGE_MS } from '../../electron/testing/rights/standstill.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const methods = listMethodQuestions()
/** Loupe repeats these after a refusal only when the user does, which is a request to try again. */
const ASKED_BY_HAND =
  /^(messages|recovery|sql)\.|^(offsets.(firstRecords|plan)|balancer.\w+|changes.preview|configFiles.(plan|compare|export)) /
const polls = new Map([...methods].filter(([question]) => !ASKED_BY_HAND.test(question)))
const questions: Questions = new Map([...methods, ...listToolQuestions(), ...listCommandQuestions()])

const LOGINS = [0, ...listSeeds(1)].map((seed) => ({
  seed,
  user: `user${seed}`,
  name: `Login ${seed}.`,
  rules: seed === 0 ? TEAM_RULES : drawRules(new SeededRandom(seed)),
}))

describe('with Loupe’s broker', () => checkLogins(startLoupeListeners))
if (IS_FULL_RUN) describe('with Apache Kafka', REQUIRES_APACHE_KAFKA, () => checkLogins(startApacheListeners))

function checkLogins(start: () => Promise<Listeners>): void {
  const resources = new AsyncDisposableStack()
  let app: App
  let backend: Backend
  let owner: KafkaClient
  let proxy: CountingProxy
  let openProxy: CountingProxy
  let place: Omit<Asker, 'connectionId'>
  let superUser: Asker
  const askers = new Map<string, Asker>()
  const askerOf = (user: string) => askers.get(user) ?? expect.unreachable()
  const disconnect = ({ connectionId }: Asker) => backend.client.connections.disconnect({ connectionId })

  const connect = async (name: string, user?: string): Promise<Asker> => {
    const connectionId = await saveConnection(backend.client, name, user ? proxy : openProxy, user)
    const { assistantAccess } = await backend.client.settings.get({})
    await app.services.settings.update(
      { assistantAccess: { ...assistantAccess, [connectionId]: 'read' } },
      { signal: new AbortController().signal },
    )
    return { ...place, connectionId }
  }

  beforeAll(async () => {
    const listeners = resources.adopt(await start(), async (each) => {
      await each.stop()
    })
    owner = resources.adopt(await fillCluster(listeners, RECORD_AGE_MS), (each) => each.close())
    proxy = resources.adopt(
      await startCountingProxy(listeners.secured, { findsRefusals: true, intercept: holdDisk }),
      (each) => each.close(),
    )
    const loupe = resources.adopt(createCommandFixture(), (each) => each.remove())
    app = resources.adopt(await loupe.startApp(), (each) => each.dispose())
    backend = resources.adopt(await openBackend(loupe.dataDirectory, 'read'), async (each) => {
      await each.close()
    })
    openProxy = resources.adopt(await startCountingProxy(listeners.open, { intercept: holdDisk }), (each) =>
      each.close(),
    )
    const sourceId = await saveConnection(backend.client, 'Source', openProxy)
    place = { backend, dataDirectory: loupe.dataDirectory, sourceId }
    for (const { user, rules } of LOGINS) await grant(owner, user, rules)
    superUser = await connect('Everything.')
    for (const { user, name } of LOGINS) askers.set(user, await connect(name, user))
  }, scaleTimeout(300_000))

  afterAll(() => resources.disposeAsync())

  describe('while the time stands still', () => {
    let whenTruths: Promise<Map<string, Answer>>
    beforeAll(() => {
      const releaseTime = holdTime()
      whenTruths = askAll(questions, superUser, 'Everything.')
      return releaseTime
    })

    it.concurrent('tells the super user everything', async () => {
      expect(listGaps([...(await whenTruths).values()])).toEqual([])
    })

    it.concurrent.each(LOGINS)(
      'tells the truth or says what it lacks: seed $seed',
      async ({ user, name, rules }) => {
        const [truths, answers] = await Promise.all([whenTruths, askAll(questions, askerOf(user), name)])
        await disconnect(askerOf(user))
        const untruths = [...answers].flatMap(([question, answer]) =>
          findUntruths(answer, truths.get(question) ?? { error: '' }).map(
            (untruth) => `${question}: ${untruth}`,
          ),
        )
        expect(untruths, rules.join('\n')).toEqual([])
      },
    )
  })

  it.each(LOGINS)('repeats no refusal: seed $seed', async ({ user, name, rules }) => {
    const asker = askerOf(user)
    // The first pass learns the refusals.
    await askAll(polls, asker, name)
    proxy.take()
    const repeated: string[] = []
    for (const entry of polls) {
      await askAll(new Map([entry]), asker, name)
      repeated.push(...proxy.take().flatMap(({ api, isRefused }) => (isRefused ? `${entry[0]}: ${api}` : [])))
    }
    await disconnect(asker)
    expect(repeated, rules.join('\n')).toEqual([])
  })
}
