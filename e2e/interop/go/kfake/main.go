// Runs franz-go's in-memory Kafka server with the topic team.orders, and prints its address.
package main

import (
	"fmt"
	"log"
	"time"

	"github.com/twmb/franz-go/pkg/kfake"
)

func main() {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(3), kfake.SeedTopics(4, "team.orders"))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(cluster.ListenAddrs()[0])
	time.Sleep(time.Hour)
}
