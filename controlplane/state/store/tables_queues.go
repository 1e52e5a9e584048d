package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of SQS.
var (
	Queues           = Define("queues", byQuota, func(r *model.Queue) string { return r.ID }).Since(16)
	QueuesByOwner    = byOwner(Queues)
	QueuesByContents = unique(Queues, "contents", func(r *model.Queue) string { return r.Contents })

	QueueMessages = Define("queue_messages", newestDropped,
		func(r *model.QueueMessage) string { return r.ID }).Since(16)
	QueueMessagesByAccount = byAccount(QueueMessages)
	QueueMessagesByVisible = by(QueueMessages, "visible",
		func(r *model.QueueMessage) string { return Key(r.Contents, Due(r.Visible)) })
	QueueMessagesBySent = by(QueueMessages, "sent",
		func(r *model.QueueMessage) string { return Key(r.Contents, Due(r.Sent)) })

	QueueBodies = Define("queue_bodies", newestDropped, func(r *model.QueueBody) string { return r.ID }).Since(16).Uncached()
)

func init() {
	removeWithAccount(Data,
		inIndex(QueuesByOwner).listedAs("SQS queues, with all messages"),
		inIndex(QueueMessagesByAccount).after(inTable(QueueBodies)),
	)
}
