// Usage: transaction-speed BOOTSTRAP. Measures the duration of transactions that span several partitions, with several
// concurrent producers. A transaction normally takes a few milliseconds. If it takes a second, a request is probably
// waiting for a timeout.
package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"loupe/interop/check"
)

const (
	topic        = "transaction-speed"
	partitions   = 4
	producers    = 2
	transactions = 8
	// The upper limit for the median duration of a transaction. The limit is generous, because the machine can be busy.
	limit = 2 * time.Second
)

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Second)
	defer cancel()
	seeds := kgo.SeedBrokers(strings.Split(os.Args[1], ",")...)
	client, err := kgo.NewClient(seeds)
	check.OK("connect", err)
	_, err = kadm.NewClient(client).CreateTopic(ctx, partitions, -1, nil, topic)
	check.OK("create a topic", err)
	durations := make([][]time.Duration, producers)
	var running sync.WaitGroup
	for id := range producers {
		running.Go(func() { durations[id] = produce(ctx, seeds, id) })
	}
	running.Wait()
	all := slices.Sorted(slices.Values(slices.Concat(durations...)))
	median := all[len(all)/2]
	fmt.Printf("median %v, longest %v\n", median, all[len(all)-1])
	if median > limit {
		check.Failf("the median transaction takes %v", median.Round(time.Millisecond))
	}
}

func produce(ctx context.Context, seeds kgo.Opt, id int) []time.Duration {
	producer, err := kgo.NewClient(
		seeds, kgo.TransactionalID(fmt.Sprintf("speed-%d", id)), kgo.RecordPartitioner(kgo.ManualPartitioner()),
	)
	check.OK("open a producer", err)
	defer producer.Close()
	var durations []time.Duration
	for range transactions {
		startedAt := time.Now()
		check.OK("begin", producer.BeginTransaction())
		records := make([]*kgo.Record, partitions)
		for partition := range records {
			records[partition] = &kgo.Record{Topic: topic, Partition: int32(partition), Value: []byte("x")}
		}
		check.OK("produce", producer.ProduceSync(ctx, records...).FirstErr())
		check.OK("commit", producer.EndTransaction(ctx, kgo.TryCommit))
		durations = append(durations, time.Since(startedAt))
	}
	return durations
}
