/** The tables that every compared connector reads, and their changes. PostgreSQL and MySQL accept the same statements. */

/** The schema of PostgreSQL, or the database of MySQL. Debezium's tutorials use this name. */
export const SPACE = 'inventory'

/** In the order of their last change. */
export const TABLES = ['addresses', 'orders', 'outboxevent', 'products', 'customers'] as const

const PAYLOADS = [
  '{"id": 1, "total": 12.5, "buyer": {"name": "Ann", "tags": ["a", "b"]}}',
  '{"id": 9007199254740993, "lines": [{"n": 1}, {"n": 2}]}',
]
const ODD_PAYLOADS = [
  '{"id": 1, "coupon": null, "tags": []}',
  '{"lines": [{"price": 10}, {"price": 29.99}]}',
  '[1, 2]',
]

/** With `hasOddData`, the tables also have what Java is known to treat differently. */
export function describeShop(isMysql: boolean, hasOddData: boolean) {
  const time = isMysql ? 'datetime(6)' : 'timestamp'
  const outboxRows = (payloads: readonly string[], firstId: number) =>
    payloads.map(
      (text, index) =>
        `INSERT INTO outboxevent VALUES (${firstId + index}, 'order', '${index}', 'Made', '${text}')`,
    )
  return {
    setup: [
      'CREATE TABLE addresses (id int PRIMARY KEY, street varchar(40) NOT NULL)',
      `CREATE TABLE customers (id int PRIMARY KEY, name varchar(20) NOT NULL, email varchar(100), bio text, status varchar(10) DEFAULT 'new',
        photo ${isMysql ? 'varbinary(20)' : 'bytea'}, born date, ${isMysql ? '`home town`' : '"home town"'} varchar(30))`,
      `CREATE TABLE orders (id bigint PRIMARY KEY, name varchar(20), total decimal(10,2), placed ${time} DEFAULT ${isMysql ? 'CURRENT_TIMESTAMP(6)' : 'now()'})`,
      'CREATE TABLE outboxevent (id int PRIMARY KEY, aggregatetype varchar(20), aggregateid varchar(20), type varchar(20), payload text)',
      `CREATE TABLE products (id int PRIMARY KEY, name varchar(20), weight ${isMysql && hasOddData ? 'float(7,3)' : 'double precision'})`,
      ...(isMysql ? [] : ['ALTER TABLE orders REPLICA IDENTITY FULL']),
      "INSERT INTO addresses VALUES (1, 'High Street')",
      `INSERT INTO customers VALUES (1, 'Ann', 'ann@example.com', 'Grüße aus 東京', 'gold', 'picture', '1990-05-17', 'Bern'),
        (2, 'Bo', NULL, '', 'new', NULL, NULL, NULL), (3, 'Cy', 'cy@example.com', 'ab', 'new', 'p', '1969-12-31', 'Rome')`,
      "INSERT INTO orders VALUES (9007199254740993, 'first', 12.50, '2024-02-29 13:14:15.123456'), (2, NULL, -0.05, '1969-01-01 00:00:00')",
      "INSERT INTO products VALUES (1, 'hammer', 3.14), (2, 'nail', NULL)",
      ...outboxRows(PAYLOADS, 1),
    ],
    changes: [
      `INSERT INTO customers VALUES (4, 'Di', 'di@example.com', 'so 😀 long', ${hasOddData ? 'NULL' : "'new'"}, 'xy', '2000-01-01', 'Oslo')`,
      "UPDATE customers SET email = 'new@example.com' WHERE id = 1",
      'UPDATE customers SET id = 30 WHERE id = 3',
      'DELETE FROM customers WHERE id = 2',
      `INSERT INTO orders VALUES (3, 'third', 100.00, ${hasOddData ? 'NULL' : "'2001-02-03 04:05:06'"})`,
      'DELETE FROM orders WHERE id = 2',
      ...outboxRows(hasOddData ? ODD_PAYLOADS : PAYLOADS, 10),
      'DELETE FROM outboxevent WHERE id = 1',
    ],
    /** One for each of `TABLES`. A connector that has passed the last one of its tables is done. */
    lastChanges: [
      "INSERT INTO addresses VALUES (99, 'last')",
      "INSERT INTO orders VALUES (99, 'last', 1, '2020-01-01 00:00:00')",
      `INSERT INTO outboxevent VALUES (99, 'end', '99', 'Ended', '{"last": true}')`,
      "INSERT INTO products VALUES (99, 'last', 1.5)",
      "INSERT INTO customers VALUES (99, 'last', 'last@example.com', 'last', 'new', 'z', '2020-01-01', 'Last')",
    ],
  }
}
