// Node cannot run decorators, so this file calls them as TypeScript's output would.
import 'reflect-metadata'
import { Controller, Inject, Module } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { ClientsModule, EventPattern, Transport } from '@nestjs/microservices'
import { lastValueFrom } from 'rxjs'

const client = { brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(',') }

class Billing {
  constructor(kafka) {
    this.kafka = kafka
  }

  async bill(order) {
    if (process.env.MISTAKE && order.kind === 'gift') return
    await lastValueFrom(this.kafka.emit('invoices', { key: order.customer, value: order }))
  }
}
Inject('KAFKA')(Billing, undefined, 0)
EventPattern('orders')(Billing.prototype, 'bill', Object.getOwnPropertyDescriptor(Billing.prototype, 'bill'))
Controller()(Billing)

function BillingModule() {}
const kafka = { name: 'KAFKA', transport: Transport.KAFKA, options: { client } }
Module({ imports: [ClientsModule.register([kafka])], controllers: [Billing] })(BillingModule)

const options = { client, consumer: { groupId: 'billing' }, subscribe: { fromBeginning: true } }
await (await NestFactory.createMicroservice(BillingModule, { transport: Transport.KAFKA, options })).listen()
