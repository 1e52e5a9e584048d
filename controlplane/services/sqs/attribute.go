package sqs

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// maxPolicy is AWS's limit on the size of a queue's policy.
const maxPolicy = 8192

var numeric = []model.QueueSetting{model.QueueDelay, model.QueueMaxSize, model.QueueRetention, model.QueueWait, model.QueueVisibility}

// absent are the attributes of FIFO queues and of KMS keys, each with the value that Terraform sends to turn it off.
var absent = map[string]string{
	"FifoQueue": "false", "ContentBasedDeduplication": "false", "DeduplicationScope": "", "FifoThroughputLimit": "",
	"KmsMasterKeyId": "", "KmsDataKeyReusePeriodSeconds": "300",
}

func badValue(name, format string, args ...any) error {
	return apierr.New("InvalidAttributeValue", "Invalid value for the parameter %s. %s", name, fmt.Sprintf(format, args...))
}

func unknownAttribute(name string) error {
	return apierr.New("InvalidAttributeName", "Unknown Attribute %s.", apierr.Clip(name))
}

func applyAttributes(r store.Reader, q *model.Queue, attributes map[string]string) error {
	for _, name := range slices.Sorted(maps.Keys(attributes)) {
		if err := applyAttribute(r, q, name, attributes[name]); err != nil {
			return err
		}
	}
	return nil
}

func applyAttribute(r store.Reader, q *model.Queue, name, value string) (err error) {
	if off, ok := absent[name]; ok {
		if value == "" || strings.EqualFold(value, off) {
			return nil
		}
		return badValue(name, "FIFO queues and KMS keys are not supported. Mica encrypts all messages with its own key.")
	}

	switch at := slices.IndexFunc(numeric, func(s model.QueueSetting) bool { return s.Name == name }); {
	case at >= 0:
		s := numeric[at]
		if n, err := strconv.ParseInt(value, 10, 64); err != nil || n < s.Min || n > s.Max {
			return badValue(name, "It must be an integer from %d to %d.", s.Min, s.Max)
		}
	case name == "SqsManagedSseEnabled": // messages are encrypted either way
		if value = strings.ToLower(value); value != "true" && value != "false" {
			return badValue(name, "It must be true or false.")
		}
	case name == "RedrivePolicy":
		return setRedrive(r, q, value)
	case name == "RedriveAllowPolicy":
		value, err = checkRedriveAllow(value)
	case name == "Policy":
		value, err = bindPolicy(r, value)
	default:
		return unknownAttribute(name)
	}

	q.Attributes[name] = value
	if value == "" {
		delete(q.Attributes, name)
	}
	return err
}

func bindPolicy(r store.Reader, document string) (string, error) {
	switch {
	case document == "":
		return "", nil
	case len(document) > 4*maxPolicy, len(strings.Join(strings.Fields(document), "")) > maxPolicy:
		return "", badValue("Policy", "It must have at most %d bytes, not counting white space.", maxPolicy)
	}

	bound, err := iam.BindPolicy(r, policy.Resource, document)
	if err != nil {
		return "", badValue("Policy", "It is not valid, or names a principal that does not exist: %.500s", err.Error())
	}
	return bound, nil
}

// redrivePolicy is the attribute RedrivePolicy. Clients write the count as a number or as a string.
type redrivePolicy struct {
	Target string      `json:"deadLetterTargetArn"`
	Count  json.Number `json:"maxReceiveCount"`
}

func setRedrive(r store.Reader, q *model.Queue, value string) error {
	if value == "" {
		q.DeadLetter, q.MaxReceives = "", 0
		return nil
	}

	if err := userdoc.CheckJSON(value); err != nil {
		return badValue("RedrivePolicy", "In %v.", err)
	}
	p := redrivePolicy{Count: "10"}
	if bounded.UnmarshalJSON(value, &p) != nil {
		return badValue("RedrivePolicy", "It must be a JSON object with deadLetterTargetArn and maxReceiveCount.")
	}
	count, err := p.Count.Int64()
	switch dead := store.Queues.Get(r, p.Target); {
	case err != nil || count < 1 || count > 1000:
		return badValue("RedrivePolicy", "maxReceiveCount must be from 1 to 1000.")
	case dead == nil || dead.Owned != q.Owned || dead.ID == q.ID:
		return badValue("RedrivePolicy", "The dead-letter target must be another queue in this account and region.")
	case !allowsRedrive(dead, q.ID):
		return badValue("RedrivePolicy", "The RedriveAllowPolicy of %s does not allow this queue.", dead.Name)
	}

	q.DeadLetter, q.MaxReceives = p.Target, int(count)
	return nil
}

// redriveAllowPolicy is the attribute RedriveAllowPolicy.
type redriveAllowPolicy struct {
	Permission string   `json:"redrivePermission"`
	Sources    []string `json:"sourceQueueArns,omitempty"`
}

// checkRedriveAllow returns the attribute in the form in which it is stored.
func checkRedriveAllow(value string) (string, error) {
	if value == "" {
		return "", nil
	}

	if err := userdoc.CheckJSON(value); err != nil {
		return "", badValue("RedriveAllowPolicy", "In %v.", err)
	}
	var p redriveAllowPolicy
	err := bounded.UnmarshalJSON(value, &p)
	if err != nil || !slices.Contains([]string{"allowAll", "denyAll", "byQueue"}, p.Permission) ||
		(p.Permission == "byQueue") != (len(p.Sources) > 0) || len(p.Sources) > 10 ||
		slices.ContainsFunc(p.Sources, func(source string) bool { return !queue.IsARN(source) }) {
		return "", badValue("RedriveAllowPolicy", "redrivePermission must be allowAll, denyAll, or byQueue with 1 to 10 sourceQueueArns.")
	}

	text, err := json.Marshal(p)
	return string(text), err
}

func allowsRedrive(dead *model.Queue, source string) bool {
	p := redriveAllowPolicy{Permission: "allowAll"}
	_ = json.Unmarshal([]byte(dead.Attributes["RedriveAllowPolicy"]), &p) // without the attribute, the default stays
	return p.Permission == "allowAll" || slices.Contains(p.Sources, source)
}

// settingsOf returns the attributes that a user can set, with their defaults.
func settingsOf(r store.Reader, q *model.Queue) map[string]string {
	out := map[string]string{"SqsManagedSseEnabled": "true"}
	maps.Copy(out, q.Attributes)
	for _, s := range numeric {
		out[s.Name] = strconv.FormatInt(q.Setting(s), 10)
	}

	if document := out["Policy"]; document != "" {
		out["Policy"] = iam.ShowPolicy(r, policy.Resource, document)
	}
	if q.DeadLetter != "" {
		text, _ := json.Marshal(redrivePolicy{q.DeadLetter, json.Number(strconv.Itoa(q.MaxReceives))}) // a text and a number
		out["RedrivePolicy"] = string(text)
	}
	return out
}

func getAttributes(c *action.Call, in *sqs.GetQueueAttributesRequest) (*sqs.GetQueueAttributesResult, error) {
	q, err := find(c, *in.QueueUrl)
	if err != nil || len(in.AttributeNames) == 0 {
		return nil, err
	}

	all, n := settingsOf(c, q), queue.Count(c, q, c.Now())
	maps.Copy(all, map[string]string{
		"QueueArn":                              q.ID,
		"CreatedTimestamp":                      strconv.FormatInt(q.Created.Unix(), 10),
		"LastModifiedTimestamp":                 strconv.FormatInt(q.Modified.Unix(), 10),
		"ApproximateNumberOfMessages":           strconv.Itoa(n.Visible),
		"ApproximateNumberOfMessagesNotVisible": strconv.Itoa(n.InFlight),
		"ApproximateNumberOfMessagesDelayed":    strconv.Itoa(n.Delayed),
	})

	for _, name := range in.AttributeNames {
		if _, known := absent[name]; !known && all[name] == "" && !slices.Contains(optional, name) {
			return nil, unknownAttribute(name)
		}
	}
	if !slices.Contains(in.AttributeNames, "All") {
		maps.DeleteFunc(all, func(name, _ string) bool { return !slices.Contains(in.AttributeNames, name) })
	}
	return &sqs.GetQueueAttributesResult{Attributes: all}, nil
}

// optional are the names that GetQueueAttributes accepts although a queue may have no value for them.
var optional = []string{"All", "Policy", "RedrivePolicy", "RedriveAllowPolicy"}

func setAttributes(c *action.Call, in *sqs.SetQueueAttributesRequest) (*sqs.SetQueueAttributesResult, error) {
	q, err := findOwn(c, *in.QueueUrl)
	if err != nil {
		return nil, err
	}
	return nil, save(c, q, in.Attributes)
}

func save(c *action.Call, q *model.Queue, attributes map[string]string) error {
	if err := applyAttributes(c, q, attributes); err != nil {
		return err
	}
	q.Modified = c.Now()
	return store.Queues.Put(c.Tx, q)
}
