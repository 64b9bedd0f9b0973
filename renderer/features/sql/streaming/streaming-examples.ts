/** Scripts that run on the demo shop as they are, and again. */

const ORDERS = `CREATE STREAM IF NOT EXISTS orders (
  customer STRING KEY, totalCents INT
) WITH (KAFKA_TOPIC = 'orders',
        VALUE_FORMAT = 'JSON');`

export const STREAMING_EXAMPLES = [
  {
    title: 'Revenue per minute',
    text: `${ORDERS}

CREATE TABLE IF NOT EXISTS revenue AS
  SELECT 'EUR' AS currency, COUNT(*) AS orders,
         SUM(totalCents) * 0.01 AS revenue
  FROM orders WINDOW TUMBLING (SIZE 1 MINUTE)
  GROUP BY 'EUR';

SELECT FROM_UNIXTIME(WINDOWSTART) AS start,
       orders, revenue
FROM revenue EMIT CHANGES;`,
  },
  {
    title: 'Orders by city, through a join',
    text: `${ORDERS}

CREATE TABLE IF NOT EXISTS customers (
  id STRING PRIMARY KEY, name STRING, city STRING
) WITH (KAFKA_TOPIC = 'customers',
        VALUE_FORMAT = 'JSON');

-- Both sides need the same partition count.
CREATE STREAM IF NOT EXISTS orders_in_3
  WITH (PARTITIONS = 3) AS
  SELECT * FROM orders;

SELECT c.city, COUNT(*) AS orders
FROM orders_in_3 o
JOIN customers c ON o.customer = c.id
GROUP BY c.city EMIT CHANGES;`,
  },
] as const
