/**
 * `node electron/testing/company/load.ts APP_URL [small|medium|large]` fills the local cluster of a headless app
 * unless it is filled, and then runs the company's clients until it is stopped.
 */
import { z } from 'zod'
import { onStopRequest } from '../../platform/lifetime.ts'
import { openAppCluster } from './app-cluster.ts'
import { COMPANY_SIZES, fillCompany } from './company.ts'
import { LARGE_TOPICS } from './large-topics.ts'
import { runCompanyClients } from './running-clients.ts'

const [appUrl = '', sizeName = 'medium'] = process.argv.slice(2)
const size = COMPANY_SIZES[z.enum(['small', 'medium', 'large']).parse(sizeName)]
const cluster = await openAppCluster(appUrl)
const client = cluster.openClient('loupe-company')
const { topics } = await client.metadata().finally(() => client.close())
if (!topics.has(LARGE_TOPICS.json)) await fillCompany(cluster, size)
process.stdout.write('loupe: the company is ready\n')
const stop = new AbortController()
onStopRequest(() => stop.abort())
await runCompanyClients(cluster, stop.signal)
