package sqs

import (
	"cmp"
	"errors"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// maxBatch is the number of messages that one request can send, receive or change.
const maxBatch = 10

// runBatch applies do to each entry. An entry that is refused fails by itself, so do must refuse before it writes.
func runBatch[In, Out any](
	c *action.Call, url string, entries []In, id func(In) *string, do func(*action.Call, *model.Queue, In) (Out, error),
) (done []Out, failed []*sqs.BatchResultErrorEntry, err error) {
	q, err := find(c, url)
	if err := cmp.Or(checkEntryIDs(kit.Map(entries, id)), err); err != nil {
		return nil, nil, err
	}

	done, failed = []Out{}, []*sqs.BatchResultErrorEntry{}
	for _, e := range entries {
		out, err := do(c, q, e)
		switch refusal, refused := errors.AsType[*apierr.Error](err); {
		case refused:
			failed = append(failed, &sqs.BatchResultErrorEntry{Id: id(e), SenderFault: new(true), Code: &refusal.Code, Message: &refusal.Message})
		case err != nil:
			return nil, nil, err
		default:
			done = append(done, out)
		}
	}
	return done, failed, nil
}

func checkEntryIDs(ids []*string) error {
	switch {
	case len(ids) == 0:
		return apierr.New(codePrefix+"EmptyBatchRequest", "A batch must have at least one entry.")
	case len(ids) > maxBatch:
		return apierr.New(codePrefix+"TooManyEntriesInBatchRequest", "A batch can have at most %d entries, but this one has %d.", maxBatch, len(ids))
	}

	seen := map[string]bool{}
	for _, id := range ids {
		switch {
		case id == nil || !queueName.MatchString(*id):
			return apierr.New(codePrefix+"InvalidBatchEntryId", "An entry's ID consists of 1 to 80 letters, digits, hyphens and underscores.")
		case seen[*id]:
			return apierr.New(codePrefix+"BatchEntryIdsNotDistinct", "The ID %s is used by two entries.", *id)
		}
		seen[*id] = true
	}
	return nil
}
