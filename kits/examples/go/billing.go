// Package billing is the application under test: it writes an invoice for each order.
package billing

import (
	"context"

	"github.com/twmb/franz-go/pkg/kgo"
)

const maxAttempts = 3

// Run bills orders until the context ends or an invoice cannot be written.
func Run(ctx context.Context, brokers []string) error {
	client, err := kgo.NewClient(kgo.SeedBrokers(brokers...), kgo.ConsumerGroup("billing"),
		kgo.ConsumeTopics("orders"), kgo.DisableAutoCommit())
	if err != nil {
		return err
	}
	defer client.Close()
	for ctx.Err() == nil {
		for _, order := range client.PollFetches(ctx).Records() {
			if err := send(ctx, client, "invoice for "+string(order.Value)); err != nil {
				return err
			}
			if err := client.CommitRecords(context.WithoutCancel(ctx), order); err != nil {
				return err
			}
		}
	}
	return nil
}

func send(ctx context.Context, client *kgo.Client, invoice string) (err error) {
	for range maxAttempts {
		if err = client.ProduceSync(ctx, &kgo.Record{Topic: "invoices", Value: []byte(invoice)}).FirstErr(); err == nil {
			break
		}
	}
	return err
}
