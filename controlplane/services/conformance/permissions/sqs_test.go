package permissions

import "github.com/micacloud/mica/controlplane/api/wire/gen/sqs"

func init() {
	fixtures["sqs"] = func(w *world) {
		url := do[sqs.CreateQueueResult](w, "sqs:CreateQueue",
			&sqs.CreateQueueRequest{QueueName: new("fixture"), Tags: map[string]string{"team": "a"}}).QueueUrl
		w.set(map[string]string{"QueueName": "fixture", "QueueUrl": *url, "QueueOwnerAWSAccountId": ""})
	}
}
