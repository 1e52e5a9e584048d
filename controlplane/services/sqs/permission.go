package sqs

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/internal/aws/arn"
)

// shareable are the actions that AddPermission can allow to other accounts.
var shareable = []string{
	"*", "ChangeMessageVisibility", "DeleteMessage", "GetQueueAttributes", "GetQueueUrl", "ListDeadLetterSourceQueues",
	"PurgeQueue", "ReceiveMessage", "SendMessage",
}

func addPermission(c *action.Call, in *sqs.AddPermissionRequest) (*sqs.AddPermissionResult, error) {
	switch {
	case !queueName.MatchString(*in.Label):
		return nil, invalid("A label consists of 1 to 80 letters, digits, hyphens and underscores.")
	case len(in.Actions) == 0 || slices.ContainsFunc(in.Actions, func(name string) bool { return !slices.Contains(shareable, name) }):
		return nil, invalid("The actions must be among %v.", shareable)
	}

	statement := map[string]any{
		"Sid": *in.Label, "Effect": "Allow", "Resource": arnOf(c, *in.QueueUrl),
		"Principal": map[string]any{"AWS": kit.Map(in.AWSAccountIds, arn.Root)},
		"Action":    kit.Map(in.Actions, func(name string) string { return "sqs:" + name }),
	}
	return nil, editPolicy(c, *in.QueueUrl, *in.Label, func(all []any, at int) ([]any, error) {
		if at >= 0 {
			return nil, invalid("The queue's policy already has a statement with the label %s.", *in.Label)
		}
		return append(all, statement), nil
	})
}

func removePermission(c *action.Call, in *sqs.RemovePermissionRequest) (*sqs.RemovePermissionResult, error) {
	return nil, editPolicy(c, *in.QueueUrl, *in.Label, func(all []any, at int) ([]any, error) {
		if at < 0 {
			return nil, invalid("The queue's policy has no statement with this label.")
		}
		return slices.DeleteFunc(all, hasLabel(*in.Label)), nil // a policy can repeat a Sid
	})
}

func hasLabel(label string) func(any) bool {
	return func(s any) bool {
		statement, _ := s.(map[string]any)
		return statement["Sid"] == label
	}
}

// editPolicy changes the statements of a queue's policy. edit also gets the position of the statement with a label, or -1.
func editPolicy(c *action.Call, url, label string, edit func(statements []any, at int) ([]any, error)) error {
	q, err := findOwn(c, url)
	if err != nil {
		return err
	}

	var document map[string]any
	if err := json.Unmarshal([]byte(cmp.Or(settingsOf(c, q)["Policy"], `{"Version":"2012-10-17","Statement":[]}`)), &document); err != nil {
		return err
	}
	statements, isList := document["Statement"].([]any)
	if !isList {
		statements = []any{document["Statement"]}
	}

	statements, err = edit(statements, slices.IndexFunc(statements, hasLabel(label)))
	if err != nil {
		return err
	}
	if len(statements) == 0 {
		return save(c, q, map[string]string{"Policy": ""})
	}

	document["Statement"] = statements
	text, err := json.Marshal(document)
	if err != nil {
		return err
	}
	return save(c, q, map[string]string{"Policy": string(text)})
}
