package permissions

import "github.com/micacloud/mica/controlplane/api/wire/gen/sns"

func init() {
	fixtures["sns"] = func(w *world) {
		topic := do[sns.CreateTopicResponse](w, "sns:CreateTopic",
			&sns.CreateTopicInput{Name: new("fixture"), Tags: []*sns.Tag{{Key: new("team"), Value: new("a")}}}).TopicArn
		subscription := do[sns.SubscribeResponse](w, "sns:Subscribe",
			&sns.SubscribeInput{TopicArn: topic, Protocol: new("https"), Endpoint: new("https://hook.example/")}).SubscriptionArn
		w.set(map[string]string{"Name": "fixture", "TopicArn": *topic, "ResourceArn": *topic, "SubscriptionArn": *subscription})
	}
}
