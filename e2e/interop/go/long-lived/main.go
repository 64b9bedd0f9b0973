// The franz-go, Sarama and kafka-go drivers of `kits/long-lived-client.ts`, which describes their input.
package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/IBM/sarama"
	kafkago "github.com/segmentio/kafka-go"
	"github.com/twmb/franz-go/pkg/kgo"
)

type driver struct {
	send func(ctx context.Context, topic, value string) error
	// Returns when the context ends.
	consume func(ctx context.Context, group, topic string)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func openFranzGo(brokers []string) driver {
	producer := must(kgo.NewClient(kgo.SeedBrokers(brokers...)))
	return driver{
		send: func(ctx context.Context, topic, value string) error {
			return producer.ProduceSync(ctx, &kgo.Record{Topic: topic, Value: []byte(value)}).FirstErr()
		},
		consume: func(ctx context.Context, group, topic string) {
			client := must(kgo.NewClient(kgo.SeedBrokers(brokers...), kgo.ClientID("app"), kgo.ConsumerGroup(group),
				kgo.ConsumeTopics(topic), kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd()), kgo.DisableAutoCommit()))
			defer client.Close()
			for ctx.Err() == nil {
				client.PollFetches(ctx).EachRecord(func(record *kgo.Record) { fmt.Printf("got %s %s\n", group, record.Value) })
				_ = client.CommitUncommittedOffsets(ctx) // a wait reports a missing commit
			}
		},
	}
}

type saramaHandler struct{ group string }

func (saramaHandler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (saramaHandler) Cleanup(sarama.ConsumerGroupSession) error { return nil }
func (handler saramaHandler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		fmt.Printf("got %s %s\n", handler.group, message.Value)
		session.MarkMessage(message, "")
		session.Commit()
	}
	return nil
}

func openSarama(brokers []string) driver {
	config := sarama.NewConfig()
	config.ClientID = "app"
	config.Producer.Return.Successes = true
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Net.MaxOpenRequests = 1
	producer := must(sarama.NewSyncProducer(brokers, config))
	return driver{
		send: func(_ context.Context, topic, value string) error {
			_, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: topic, Value: sarama.StringEncoder(value)})
			return err
		},
		consume: func(ctx context.Context, group, topic string) {
			client := must(sarama.NewConsumerGroup(brokers, group, config))
			defer client.Close()
			for ctx.Err() == nil {
				_ = client.Consume(ctx, []string{topic}, saramaHandler{group}) // a wait reports a consumer that fails
			}
		},
	}
}

func openKafkaGo(brokers []string) driver {
	writer := &kafkago.Writer{Addr: kafkago.TCP(brokers...), RequiredAcks: kafkago.RequireAll, BatchSize: 1, AllowAutoTopicCreation: true}
	return driver{
		send: func(ctx context.Context, topic, value string) error {
			return writer.WriteMessages(ctx, kafkago.Message{Topic: topic, Value: []byte(value)})
		},
		consume: func(ctx context.Context, group, topic string) {
			reader := kafkago.NewReader(kafkago.ReaderConfig{
				Brokers: brokers, GroupID: group, Topic: topic, StartOffset: kafkago.LastOffset, MaxWait: 500 * time.Millisecond,
			})
			defer reader.Close()
			for ctx.Err() == nil {
				if message, err := reader.FetchMessage(ctx); err == nil {
					fmt.Printf("got %s %s\n", group, message.Value)
					_ = reader.CommitMessages(ctx, message) // a wait reports a missing commit
				}
			}
		},
	}
}

func main() {
	open := map[string]func([]string) driver{"franz-go": openFranzGo, "Sarama": openSarama, "kafka-go": openKafkaGo}
	client := open[os.Args[1]](strings.Split(os.Args[2], ","))
	stops := map[string]func(){}
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		var err error
		switch words := strings.Fields(input.Text()); words[0] {
		case "send":
			err = client.send(context.Background(), words[1], words[2])
		case "start":
			ctx, cancel := context.WithCancel(context.Background())
			ended := make(chan struct{})
			go func() { client.consume(ctx, words[2], words[4]); close(ended) }()
			stops[words[1]] = func() { cancel(); <-ended }
		case "stop":
			stops[words[1]]()
		}
		if err != nil {
			fmt.Println("error", err)
		} else {
			fmt.Println("ok")
		}
	}
}
