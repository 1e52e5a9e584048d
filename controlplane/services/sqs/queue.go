package sqs

import (
	"cmp"
	"crypto/rand"
	"maps"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxQueues is the limit of an account in a region.
const maxQueues = 1000

var (
	pager      = kit.Pager{Max: 1000, Invalid: "InvalidParameterValue"}
	queueName  = lazy.Regexp(`^[\w-]{1,80}$`)
	errNoQueue = apierr.New(codePrefix+"NonExistentQueue", "The specified queue does not exist.")
)

// urlOf returns a queue's URL under the address by which the caller reached the API, because some clients connect to it.
func urlOf(c *action.Call, q *model.Queue) string {
	return cmp.Or(c.Identity.Origin, "https://sqs."+q.Region+".amazonaws.com") + "/" + q.Account + "/" + q.Name
}

// arnOf returns the ARN of the queue with a URL. The URL's host does not matter, so a stored URL stays valid when the API's
// address changes. As at AWS, a queue's name is accepted too.
func arnOf(c *action.Call, url string) string {
	parts := strings.Split(strings.TrimSuffix(url, "/"), "/")
	if len(parts) == 1 {
		return c.ARN("sqs", url)
	}
	return arn.Of("sqs", c.Region, parts[len(parts)-2], parts[len(parts)-1])
}

// find returns a queue of any account. Another account's queue has allowed the request by its policy.
func find(c *action.Call, url string) (*model.Queue, error) { return byARN(c, arnOf(c, url)) }

func byARN(c *action.Call, id string) (*model.Queue, error) {
	q := store.Queues.Get(c, id)
	if q == nil || (q.Account != c.Account && q.Attributes["Policy"] == "") {
		return nil, errNoQueue
	}
	return q, nil
}

// findOwn returns a copy of one of the caller's queues, for the actions that no policy can allow to another account.
func findOwn(c *action.Call, url string) (*model.Queue, error) {
	q, err := find(c, url)
	if err != nil || q.Account != c.Account {
		return nil, errNoQueue
	}

	next := *q
	next.Attributes = model.Tags(q.Attributes).Clone()
	return &next, nil
}

func createQueue(c *action.Call, in *sqs.CreateQueueRequest) (_ *sqs.CreateQueueResult, err error) {
	if !queueName.MatchString(*in.QueueName) {
		return nil, invalid("A queue's name consists of 1 to 80 letters, digits, hyphens and underscores. FIFO queues are not supported.")
	}
	q := &model.Queue{
		ID: c.ARN("sqs", *in.QueueName), Owned: c.Owner(), Name: *in.QueueName, Contents: rand.Text(),
		Attributes: map[string]string{}, Created: c.Now(), Modified: c.Now(),
	}
	if err := applyAttributes(c, q, in.Attributes); err != nil {
		return nil, err
	}
	if q.Tags, err = taggable.Rule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}

	out := &sqs.CreateQueueResult{QueueUrl: new(urlOf(c, q))}
	if old := store.Queues.Get(c, q.ID); old != nil {
		return out, checkSame(c, old, q, in.Attributes)
	}
	if store.QueuesByOwner.Count(c, store.Key(c.Account, c.Region)) >= maxQueues {
		return nil, apierr.WithStatus(403, "OverLimit", "The account already has %d queues in this region, the maximum allowed.", maxQueues)
	}
	return out, store.Queues.Put(c.Tx, q)
}

// checkSame lets a client repeat CreateQueue, unless the request contradicts the existing queue.
func checkSame(r store.Reader, old, wanted *model.Queue, given map[string]string) error {
	have, want := settingsOf(r, old), settingsOf(r, wanted)
	maps.DeleteFunc(have, func(name, _ string) bool { return given[name] == "" })
	maps.DeleteFunc(want, func(name, _ string) bool { return given[name] == "" })

	if !maps.Equal(have, want) || (len(wanted.Tags) > 0 && !maps.Equal(old.Tags, wanted.Tags)) {
		return apierr.New("QueueAlreadyExists", "A queue with this name already exists, and has different attributes or tags.")
	}
	return nil
}

func deleteQueue(c *action.Call, in *sqs.DeleteQueueRequest) (*sqs.DeleteQueueResult, error) {
	q, err := findOwn(c, *in.QueueUrl)
	if err != nil {
		return nil, err
	}
	return nil, store.Queues.Delete(c.Tx, q.ID)
}

func purgeQueue(c *action.Call, in *sqs.PurgeQueueRequest) (*sqs.PurgeQueueResult, error) {
	q, err := find(c, *in.QueueUrl)
	if err != nil {
		return nil, err
	}

	next := *q
	next.Contents = rand.Text()
	return nil, store.Queues.Put(c.Tx, &next)
}

func getQueueURL(c *action.Call, in *sqs.GetQueueUrlRequest) (*sqs.GetQueueUrlResult, error) {
	q, err := byARN(c, namedARN(c, in))
	if err != nil {
		return nil, err
	}
	return &sqs.GetQueueUrlResult{QueueUrl: new(urlOf(c, q))}, nil
}

// urls returns a page of the URLs of the caller's queues.
func urls(c *action.Call, name string, size *int64, token *string, match func(*model.Queue) bool) ([]string, *string, error) {
	rows, next, err := kit.Page(c, pager, size, token, kit.Listing[*model.Queue]{
		Name: name, Rows: store.QueuesByOwner.All(c, store.Key(c.Account, c.Region)), Match: match,
		Key: func(q *model.Queue) string { return q.ID },
	})
	return kit.Map(rows, func(q *model.Queue) string { return urlOf(c, q) }), next, err
}

func listQueues(c *action.Call, in *sqs.ListQueuesRequest) (*sqs.ListQueuesResult, error) {
	found, next, err := urls(c, "ListQueues", in.MaxResults, in.NextToken, func(q *model.Queue) bool {
		return strings.HasPrefix(q.Name, ptr.Val(in.QueueNamePrefix))
	})
	if len(found) == 0 {
		found = nil // AWS omits the list
	}
	return &sqs.ListQueuesResult{QueueUrls: found, NextToken: next}, err
}

func listSourceQueues(c *action.Call, in *sqs.ListDeadLetterSourceQueuesRequest) (*sqs.ListDeadLetterSourceQueuesResult, error) {
	dead, err := find(c, *in.QueueUrl)
	if err != nil {
		return nil, err
	}

	found, next, err := urls(c, dead.ID, in.MaxResults, in.NextToken, func(q *model.Queue) bool { return q.DeadLetter == dead.ID })
	return &sqs.ListDeadLetterSourceQueuesResult{QueueUrls: found, NextToken: next}, err
}
