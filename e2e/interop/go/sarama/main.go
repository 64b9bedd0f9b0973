// Usage: sarama BOOTSTRAP. Tests codecs, headers, nulls, a consumer group, admin calls and transactions with
// IBM/sarama.
package main

import (
	"context"
	"os"
	"strings"
	"time"

	"github.com/IBM/sarama"

	"loupe/interop/check"
)

const (
	topic = "sarama"
	group = "sarama-group"
)

var codecs = map[string]sarama.CompressionCodec{
	"none":   sarama.CompressionNone,
	"gzip":   sarama.CompressionGZIP,
	"snappy": sarama.CompressionSnappy,
	"lz4":    sarama.CompressionLZ4,
	"zstd":   sarama.CompressionZSTD,
}

func main() {
	brokers := strings.Split(os.Args[1], ",")
	admin, err := sarama.NewClusterAdmin(brokers, config())
	check.OK("connect", err)
	createTopic(admin)
	expected := produce(brokers)
	check.SameRecords("consumer group", consume(brokers, len(expected)), expected)
	checkGroup(admin, int64(len(expected)))
	checkTransactions(brokers, int64(len(expected)))
	check.OK("delete records", admin.DeleteRecords(topic, map[int32]int64{0: 2}))
	check.OK("delete the group", admin.DeleteConsumerGroup(group))
	check.OK("delete the topic", admin.DeleteTopic(topic))
	check.OK("close", admin.Close())
}

func config() *sarama.Config {
	config := sarama.NewConfig()
	config.Version = sarama.MaxVersion
	config.Producer.Return.Successes = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	return config
}

func createTopic(admin sarama.ClusterAdmin) {
	retention := "3600000"
	detail := &sarama.TopicDetail{
		NumPartitions: 1, ReplicationFactor: -1, ConfigEntries: map[string]*string{"retention.ms": &retention},
	}
	check.OK("create a topic", admin.CreateTopic(topic, detail, false))
	limit := "2000000"
	entries := map[string]sarama.IncrementalAlterConfigsEntry{
		"max.message.bytes": {Operation: sarama.IncrementalAlterConfigsOperationSet, Value: &limit},
	}
	check.OK("alter a config", admin.IncrementalAlterConfig(sarama.TopicResource, topic, entries, false))
	configs, err := admin.DescribeConfig(sarama.ConfigResource{Type: sarama.TopicResource, Name: topic})
	check.OK("describe configs", err)
	values := map[string]string{}
	for _, entry := range configs {
		values[entry.Name] = entry.Value
	}
	check.Same("retention.ms", values["retention.ms"], retention)
	check.Same("max.message.bytes", values["max.message.bytes"], limit)
}

func produce(brokers []string) []check.Record {
	var all []check.Record
	for name, codec := range codecs {
		config := config()
		config.Producer.Compression = codec
		producer, err := sarama.NewSyncProducer(brokers, config)
		check.OK("open a producer", err)
		records := check.Records(name)
		messages := make([]*sarama.ProducerMessage, len(records))
		for i, record := range records {
			messages[i] = &sarama.ProducerMessage{Topic: topic}
			if record.Key != nil {
				messages[i].Key = sarama.ByteEncoder(record.Key)
			}
			if record.Value != nil {
				messages[i].Value = sarama.ByteEncoder(record.Value)
			}
			for key, value := range record.Headers {
				header := sarama.RecordHeader{Key: []byte(key), Value: []byte(value)}
				messages[i].Headers = append(messages[i].Headers, header)
			}
		}
		check.OK("produce with "+name, producer.SendMessages(messages))
		check.OK("close a producer", producer.Close())
		all = append(all, records...)
	}
	return all
}

// reader collects the expected number of records, and then ends the session.
type reader struct {
	expected int
	records  []check.Record
	enough   context.CancelFunc
}

func (*reader) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (*reader) Cleanup(sarama.ConsumerGroupSession) error { return nil }
func (r *reader) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		record := check.Record{Key: message.Key, Value: message.Value}
		for _, header := range message.Headers {
			if record.Headers == nil {
				record.Headers = map[string]string{}
			}
			record.Headers[string(header.Key)] = string(header.Value)
		}
		r.records = append(r.records, record)
		session.MarkMessage(message, "")
		if len(r.records) == r.expected {
			session.Commit()
			r.enough()
		}
	}
	return nil
}

func consume(brokers []string, expected int) []check.Record {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	consumer, err := sarama.NewConsumerGroup(brokers, group, config())
	check.OK("join the group", err)
	reader := &reader{expected: expected, enough: cancel}
	for ctx.Err() == nil {
		if err := consumer.Consume(ctx, []string{topic}, reader); err != nil && ctx.Err() == nil {
			check.Failf("consume: %v", err)
		}
	}
	check.OK("leave the group", consumer.Close())
	return reader.records
}

func checkGroup(admin sarama.ClusterAdmin, expected int64) {
	groups, err := admin.ListConsumerGroups()
	check.OK("list groups", err)
	check.Same("type of the listed group", groups[group], "consumer")
	offsets, err := admin.ListConsumerGroupOffsets(group, map[string][]int32{topic: {0}})
	check.OK("list offsets of the group", err)
	check.Same("committed offset", offsets.GetBlock(topic, 0).Offset, expected)
}

// checkTransactions writes one record in an aborted transaction and one in a committed transaction. It checks that a
// read_committed consumer receives only the committed record.
func checkTransactions(brokers []string, start int64) {
	config := config()
	config.Producer.Transaction.ID = "sarama-transaction"
	config.Producer.Idempotent = true
	config.Net.MaxOpenRequests = 1
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	producer, err := sarama.NewSyncProducer(brokers, config)
	check.OK("open a transactional producer", err)
	for _, value := range []string{"aborted", "committed"} {
		check.OK("begin", producer.BeginTxn())
		_, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: topic, Value: sarama.StringEncoder(value)})
		check.OK("produce in a transaction", err)
		if value == "aborted" {
			check.OK("abort", producer.AbortTxn())
		} else {
			check.OK("commit", producer.CommitTxn())
		}
	}
	check.OK("close the transactional producer", producer.Close())
	consumer, err := sarama.NewConsumer(brokers, config)
	check.OK("open a consumer", err)
	partition, err := consumer.ConsumePartition(topic, 0, start)
	check.OK("consume a partition", err)
	select {
	case message := <-partition.Messages():
		check.Same("first record", string(message.Value), "committed")
	case <-time.After(20 * time.Second):
		check.Failf("the committed record was not read")
	}
	check.OK("close the consumer", consumer.Close())
}
