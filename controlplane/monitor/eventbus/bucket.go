package eventbus

import (
	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

func bucketSender(bucket, account string) Sender {
	return Sender{Service: "s3", Source: bucket, account: account}
}

// BucketMaySend returns what the policy of a queue or a topic says about a bucket's notifications.
func BucketMaySend(r store.Reader, b *model.Bucket, to string) policy.Effect {
	from := bucketSender(b.ARN(), b.Account)
	if q := store.Queues.Get(r, to); q != nil {
		return from.decide(q.Attributes["Policy"], "sqs:SendMessage", to)
	}
	if t := store.Topics.Get(r, to); t != nil {
		return from.decide(t.Attributes["Policy"], "sns:Publish", to)
	}
	return policy.ImplicitDeny
}

// SendForBucket sends a bucket's notification to a queue or to one of the owner's topics. The queue's policy must allow S3
// at the time of the delivery. The errors ErrNoTopic and ErrBacklog mean that nothing was written.
func SendForBucket(tx *store.Tx, b *model.Bucket, to string, document []byte) error {
	if !queue.IsARN(to) {
		m := Message{TopicARN: to, Subject: "Amazon S3 Notification", Message: string(document), From: bucketSender(b.ARN(), b.Account)}
		_, err := Publish(tx, b.Owned, m, nil)
		return err
	}

	if hasBacklog(tx, b.Account) {
		return ErrBacklog
	}
	return store.Deliveries.Put(tx, &model.Delivery{
		ID: ids.UUID(), Owned: b.Owned, Target: to, Bucket: b.ARN(), Event: string(document), Made: tx.Now(), Next: tx.Now(),
	})
}
