// Usage: transaction-edges BOOTSTRAP. Tests edge cases of transactions by sending raw protocol requests.
package main

import (
	"context"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"loupe/interop/check"
)

const (
	rounds     = 5
	retryPause = 20 * time.Millisecond
)

var (
	topic         = "transaction-edges"
	transactionID = "transaction-edges-id"
)

// session is a transactional producer that also sends invalid requests.
type session struct {
	ctx        context.Context
	client     *kgo.Client
	details    kadm.TopicDetail
	producerID int64
	epoch      int16
}

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 50*time.Second)
	defer cancel()
	client, err := kgo.NewClient(kgo.SeedBrokers(strings.Split(os.Args[1], ",")...))
	check.OK("connect", err)
	admin := kadm.NewClient(client)
	_, err = admin.CreateTopic(ctx, 2, 1, nil, topic)
	check.OK("create a topic", err)
	s := &session{ctx: ctx, client: client}
	s.retry("read metadata", func() string {
		metadata, err := admin.Metadata(ctx, topic)
		check.OK("read metadata", err)
		s.details = metadata.Topics[topic]
		if len(s.details.Partitions) < 2 || s.details.Partitions[0].Leader < 0 || s.details.Partitions[1].Leader < 0 {
			return "LEADER_NOT_AVAILABLE"
		}
		return "NONE"
	})
	s.retry("get a producer id", s.initialize)
	for range rounds {
		s.abortAfterCommit()
	}
	for range rounds {
		s.sequencesOfUnknownProducer()
	}
	s.emptyTransactions()
}

// abortAfterCommit sends an abort immediately after a commit, while the coordinator is still writing the transaction
// markers.
func (s *session) abortAfterCommit() {
	s.retry("produce", func() string { code, _ := s.produce(0, 0); return code })
	check.Same("commit", s.end(true), "NONE")
	code := s.end(false)
	if code == "CONCURRENT_TRANSACTIONS" {
		s.retry("abort", func() string { return s.end(false) })
	} else {
		check.Same("abort immediately after a commit", code, "NONE")
	}
}

// sequencesOfUnknownProducer sends the sequence numbers 0, 1 and again 0 to a partition that has no batches of this
// producer epoch.
func (s *session) sequencesOfUnknownProducer() {
	s.retry("produce", func() string { code, _ := s.produce(0, 0); return code })
	check.Same("commit", s.end(true), "NONE")
	var firstOffset int64
	s.retry("produce sequence 0", func() string {
		code, offset := s.produce(1, 0)
		firstOffset = offset
		return code
	})
	code, _ := s.produce(1, 1)
	check.Same("sequence 1", code, "NONE")
	code, repeatedOffset := s.produce(1, 0)
	check.Same("sequence 0 again", code, "NONE")
	check.Same("offset of the repeated sequence 0", repeatedOffset, firstOffset)
	s.retry("commit", func() string { return s.end(true) })
}

// emptyTransactions ends transactions without partitions. An abort succeeds, and a commit fails.
func (s *session) emptyTransactions() {
	s.retry("abort of an empty transaction", func() string { return s.end(false) })
	var code string
	for code = s.end(true); code == "CONCURRENT_TRANSACTIONS"; code = s.end(true) {
		s.pause("commit of an empty transaction", code)
	}
	check.Same("commit of an empty transaction", code, "INVALID_TXN_STATE")
}

// retry repeats a call after retriable errors, until the call returns NONE. Any other error fails the test program.
func (s *session) retry(what string, call func() string) {
	for {
		switch code := call(); code {
		case "NONE":
			return
		case "CONCURRENT_TRANSACTIONS", "COORDINATOR_NOT_AVAILABLE", "NOT_COORDINATOR", "LEADER_NOT_AVAILABLE",
			"COORDINATOR_LOAD_IN_PROGRESS":
			s.pause(what, code)
		default:
			check.Failf("%s: %s", what, code)
		}
	}
}

func (s *session) pause(what, code string) {
	time.Sleep(retryPause)
	if s.ctx.Err() != nil {
		check.Failf("%s: still %s", what, code)
	}
}

func (s *session) initialize() string {
	request := kmsg.NewPtrInitProducerIDRequest()
	request.TransactionalID = &transactionID
	request.TransactionTimeoutMillis = 60_000
	request.ProducerID, request.ProducerEpoch = -1, -1
	response, err := request.RequestWith(s.ctx, s.client)
	check.OK("InitProducerId", err)
	s.producerID, s.epoch = response.ProducerID, response.ProducerEpoch
	return nameOf(response.ErrorCode)
}

func (s *session) end(commit bool) string {
	request := kmsg.NewPtrEndTxnRequest()
	request.TransactionalID, request.Commit = transactionID, commit
	request.ProducerID, request.ProducerEpoch = s.producerID, s.epoch
	response, err := request.RequestWith(s.ctx, s.client)
	check.OK("EndTxn", err)
	fmt.Printf("end commit=%t epoch=%d: %s epoch=%d\n", commit, s.epoch, nameOf(response.ErrorCode), response.ProducerEpoch)
	if response.ErrorCode == 0 && response.Version >= 5 {
		s.producerID, s.epoch = response.ProducerID, response.ProducerEpoch
	}
	return nameOf(response.ErrorCode)
}

func (s *session) produce(partition, sequence int32) (string, int64) {
	request := kmsg.NewPtrProduceRequest()
	request.TransactionID = &transactionID
	request.Acks = -1
	request.TimeoutMillis = 10_000
	requestTopic := kmsg.NewProduceRequestTopic()
	requestTopic.Topic, requestTopic.TopicID = topic, s.details.ID
	requestPartition := kmsg.NewProduceRequestTopicPartition()
	requestPartition.Partition = partition
	requestPartition.Records = s.batch(sequence)
	requestTopic.Partitions = append(requestTopic.Partitions, requestPartition)
	request.Topics = append(request.Topics, requestTopic)
	leader := s.client.Broker(int(s.details.Partitions[partition].Leader))
	response, err := leader.Request(s.ctx, request)
	check.OK("Produce", err)
	result := response.(*kmsg.ProduceResponse).Topics[0].Partitions[0]
	fmt.Printf("produce partition=%d epoch=%d sequence=%d: %s offset=%d\n", partition, s.epoch, sequence, nameOf(result.ErrorCode), result.BaseOffset)
	return nameOf(result.ErrorCode), result.BaseOffset
}

// batch encodes a transactional record batch that contains one record.
func (s *session) batch(sequence int32) []byte {
	record := []byte{0, 0, 0, 1} // attributes, timestamp and offset deltas, a null key
	record = append(binary.AppendVarint(record, 1), 'x', 0)
	now := uint64(time.Now().UnixMilli())
	body := binary.BigEndian.AppendUint16(nil, 0x10)
	body = binary.BigEndian.AppendUint32(body, 0)
	body = binary.BigEndian.AppendUint64(body, now)
	body = binary.BigEndian.AppendUint64(body, now)
	body = binary.BigEndian.AppendUint64(body, uint64(s.producerID))
	body = binary.BigEndian.AppendUint16(body, uint16(s.epoch))
	body = binary.BigEndian.AppendUint32(body, uint32(sequence))
	body = binary.BigEndian.AppendUint32(body, 1)
	body = append(binary.AppendVarint(body, int64(len(record))), record...)
	batch := binary.BigEndian.AppendUint64(nil, 0)
	batch = binary.BigEndian.AppendUint32(batch, uint32(4+1+4+len(body)))
	batch = binary.BigEndian.AppendUint32(batch, 0)
	batch = append(batch, 2)
	batch = binary.BigEndian.AppendUint32(batch, crc32.Checksum(body, crc32.MakeTable(crc32.Castagnoli)))
	return append(batch, body...)
}

func nameOf(code int16) string {
	if code == 0 {
		return "NONE"
	}
	return kerr.TypedErrorForCode(code).Message
}
