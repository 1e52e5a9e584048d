package clustertest

import (
	"fmt"
	"sync"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Consumers wait on the followers while the leader is killed. Each message that was acknowledged reaches one of them.
func TestMessagesSurviveAFailover(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 0)
	leader, follower := c.Leader()
	url := new("jobs")
	follower.insist("CreateQueue", func() error {
		// A short visibility time-out returns a message whose response was lost with the leader.
		return client.Call(t.Context(), follower.API(), &sqs.CreateQueueRequest{QueueName: url, Attributes: map[string]string{"VisibilityTimeout": "2"}})
	})

	var sent []string
	send := func(delay int64) {
		for range 20 {
			body := fmt.Sprint("job ", len(sent))
			follower.insist("SendMessage", func() error {
				return client.Call(t.Context(), follower.API(), &sqs.SendMessageRequest{QueueUrl: url, MessageBody: &body, DelaySeconds: &delay})
			})
			sent = append(sent, body)
		}
	}

	var (
		received  sync.Map
		consumers sync.WaitGroup
	)
	t.Cleanup(consumers.Wait)
	consume := func(api *client.Client) {
		for t.Context().Err() == nil {
			out, _ := client.Do(t.Context(), api, &sqs.ReceiveMessageRequest{QueueUrl: url, WaitTimeSeconds: new(int64(20))})
			for _, m := range out.Messages {
				received.Store(*m.Body, true)
				_ = client.Call(t.Context(), api, &sqs.DeleteMessageRequest{QueueUrl: url, ReceiptHandle: m.ReceiptHandle}) // or it returns
			}
		}
	}
	for _, s := range c.Servers {
		if s != leader {
			consumers.Go(func() { consume(s.API()) })
		}
	}

	send(0)
	send(3) // these are still in the queue when the leader dies
	leader.Kill()
	send(0)

	testkit.Wait(t, patience, "all messages to be received", func() bool {
		for _, body := range sent {
			if _, ok := received.Load(body); !ok {
				return false
			}
		}
		return true
	})
}
