// Usage: kafka-go BOOTSTRAP. Tests codecs, headers, nulls, a consumer group and admin calls with segmentio/kafka-go.
package main

import (
	"context"
	"net"
	"os"
	"strings"
	"time"

	"github.com/segmentio/kafka-go"

	"loupe/interop/check"
)

const (
	topic = "kafka-go"
	group = "kafka-go-group"
)

var codecs = map[string]kafka.Compression{
	"none": 0, "gzip": kafka.Gzip, "snappy": kafka.Snappy, "lz4": kafka.Lz4, "zstd": kafka.Zstd,
}

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 50*time.Second)
	defer cancel()
	brokers := strings.Split(os.Args[1], ",")
	client := &kafka.Client{Addr: kafka.TCP(brokers...), Timeout: 10 * time.Second}
	createTopic(ctx, client)
	var expected []check.Record
	for name, codec := range codecs {
		records := check.Records(name)
		produce(ctx, client.Addr, codec, records)
		for _, record := range records {
			if len(record.Value) == 0 {
				// kafka-go returns nil for both null and empty values.
				record.Value = nil
			}
			expected = append(expected, record)
		}
	}
	check.SameRecords("consumer group", consume(ctx, brokers, len(expected)), expected)
	checkGroup(ctx, client, int64(len(expected)))
	deleted, err := client.DeleteTopics(ctx, &kafka.DeleteTopicsRequest{Topics: []string{topic}})
	check.OK("delete the topic", err)
	check.OK("delete the topic", deleted.Errors[topic])
}

func createTopic(ctx context.Context, client *kafka.Client) {
	created, err := client.CreateTopics(ctx, &kafka.CreateTopicsRequest{Topics: []kafka.TopicConfig{{
		Topic: topic, NumPartitions: 1, ReplicationFactor: 1,
		ConfigEntries: []kafka.ConfigEntry{{ConfigName: "retention.ms", ConfigValue: "3600000"}},
	}}})
	check.OK("create a topic", err)
	check.OK("create a topic", created.Errors[topic])
	configs, err := client.DescribeConfigs(ctx, &kafka.DescribeConfigsRequest{
		Resources: []kafka.DescribeConfigRequestResource{{
			ResourceType: kafka.ResourceTypeTopic, ResourceName: topic, ConfigNames: []string{"retention.ms"},
		}},
	})
	check.OK("describe configs", err)
	check.Same("retention.ms", configs.Resources[0].ConfigEntries[0].ConfigValue, "3600000")
}

func produce(ctx context.Context, address net.Addr, codec kafka.Compression, records []check.Record) {
	writer := &kafka.Writer{
		Addr: address, Topic: topic, Compression: codec, RequiredAcks: kafka.RequireAll, BatchTimeout: 10 * time.Millisecond,
	}
	messages := make([]kafka.Message, len(records))
	for i, record := range records {
		messages[i] = kafka.Message{Key: record.Key, Value: record.Value}
		for key, value := range record.Headers {
			messages[i].Headers = append(messages[i].Headers, kafka.Header{Key: key, Value: []byte(value)})
		}
	}
	check.OK("produce", writer.WriteMessages(ctx, messages...))
	check.OK("close the writer", writer.Close())
}

func consume(ctx context.Context, brokers []string, expected int) []check.Record {
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers: brokers, GroupID: group, Topic: topic, StartOffset: kafka.FirstOffset, MaxWait: 200 * time.Millisecond,
	})
	var records []check.Record
	for len(records) < expected {
		message, err := reader.ReadMessage(ctx)
		check.OK("read", err)
		record := check.Record{Key: message.Key, Value: message.Value}
		for _, header := range message.Headers {
			if record.Headers == nil {
				record.Headers = map[string]string{}
			}
			record.Headers[header.Key] = string(header.Value)
		}
		records = append(records, record)
	}
	check.OK("leave the group", reader.Close())
	return records
}

func checkGroup(ctx context.Context, client *kafka.Client, expected int64) {
	listed, err := client.ListGroups(ctx, &kafka.ListGroupsRequest{})
	check.OK("list groups", err)
	check.OK("list groups", listed.Error)
	offsets, err := client.OffsetFetch(ctx, &kafka.OffsetFetchRequest{GroupID: group, Topics: map[string][]int{topic: {0}}})
	check.OK("fetch offsets", err)
	check.Same("committed offset", offsets.Topics[topic][0].CommittedOffset, expected)
}
