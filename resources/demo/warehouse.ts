/** The files of the demo: a SQLite table that receives deliveries, and the Parquet files of the sink. */
import fs from 'node:fs'
import path from 'node:path'
import { MINUTE_MS, type Random } from '#broker/base'
import { DEMO_RETENTION_MINUTES } from '#logic/demo-shop'
import { PRODUCTS } from './shop.ts'

export const DELIVERIES_TOPIC = 'warehouse.deliveries'
export const DATABASE_FILE = 'warehouse.db'
const WAREHOUSES = ['Hamburg', 'Lyon', 'Porto', 'Gdańsk']
/** The source's connection can lock the file for a moment. */
const BUSY_TIMEOUT_MS = 200

/** Adds one delivery for each warehouse, and deletes the old ones. Returns false on a Node without SQLite. */
export function addDeliveries(folder: string, random: Random): boolean {
  const sqlite = process.getBuiltinModule('node:sqlite')
  if (sqlite === undefined) return false
  fs.mkdirSync(folder, { recursive: true })
  using database = new sqlite.DatabaseSync(path.join(folder, DATABASE_FILE))
  // With a write-ahead log, the source can read while the demo writes.
  database.exec(`PRAGMA busy_timeout = ${BUSY_TIMEOUT_MS}; PRAGMA journal_mode = WAL;
      PRAGMA synchronous = NORMAL; PRAGMA wal_autocheckpoint = 64;
      BEGIN IMMEDIATE; CREATE TABLE IF NOT EXISTS deliveries (
        id INTEGER PRIMARY KEY, warehouse TEXT NOT NULL, sku TEXT NOT NULL, quantity INTEGER NOT NULL,
        received_at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP)`)
  const insert = database.prepare('INSERT INTO deliveries (warehouse, sku, quantity) VALUES (?, ?, ?)')
  for (const warehouse of WAREHOUSES)
    insert.run(warehouse, PRODUCTS[random.below(PRODUCTS.length)]?.[0] ?? '', 1 + random.below(200))
  // After the inserts, because an empty table would use its ids again, and the source would skip them.
  database.exec(
    `DELETE FROM deliveries WHERE received_at < datetime('now', '-${DEMO_RETENTION_MINUTES} minutes'); COMMIT`,
  )
  return true
}

export function deleteOldSinkFiles(folder: string, nowMs: number): void {
  const sinkFolder = sinkFolderOf(folder)
  if (!fs.existsSync(sinkFolder)) return
  for (const name of fs.readdirSync(sinkFolder, { recursive: true, encoding: 'utf8' })) {
    const file = path.join(sinkFolder, name)
    if (name.endsWith('.parquet') && fs.statSync(file).mtimeMs < nowMs - DEMO_RETENTION_MINUTES * MINUTE_MS)
      fs.rmSync(file)
  }
}

/** Keeps the folder if the user has put files into it. */
export function deleteWarehouse(folder: string): void {
  for (const suffix of ['', '-wal', '-shm'])
    fs.rmSync(path.join(folder, DATABASE_FILE + suffix), { force: true })
  fs.rmSync(sinkFolderOf(folder), { recursive: true, force: true })
  for (const each of [path.join(folder, 'topics'), folder])
    if (fs.existsSync(each) && fs.readdirSync(each).length === 0) fs.rmdirSync(each)
}

function sinkFolderOf(folder: string): string {
  return path.join(folder, 'topics', DELIVERIES_TOPIC)
}
