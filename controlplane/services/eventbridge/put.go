package eventbridge

import (
	"encoding/json"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/eventbus/pattern"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxEvents is the maximum total size of the events of one request, in bytes.
const maxEvents = 256 << 10

// putEvents accepts an account's custom events. Each event succeeds or fails separately.
func (a *API) putEvents(c *action.Call, in *events.PutEventsRequest) (*events.PutEventsResponse, error) {
	size := 0
	for _, e := range in.Entries {
		size += len(ptr.Val(e.Detail)) + len(ptr.Val(e.Source)) + len(ptr.Val(e.DetailType))
		for _, r := range e.Resources {
			size += len(r)
		}
	}
	if size > maxEvents {
		return nil, invalid("Total size of the entries in the request is over the limit: %d bytes of %d.", size, maxEvents)
	}
	out := &events.PutEventsResponse{FailedEntryCount: new(int64(0)), Entries: []*events.PutEventsResultEntry{}}
	for _, e := range in.Entries {
		if code, why := refuse(c, e); code != "" {
			*out.FailedEntryCount++
			out.Entries = append(out.Entries, &events.PutEventsResultEntry{ErrorCode: &code, ErrorMessage: &why})
			continue
		}
		row := eventbus.New(c.Owner(), c.Now(), *e.Source, *e.DetailType, e.Resources, json.RawMessage(*e.Detail))
		row.Time = ptr.Or(e.Time, c.Now()).UTC()
		if err := eventbus.Keep(c.Tx, row); err != nil {
			return nil, err
		}
		out.Entries = append(out.Entries, &events.PutEventsResultEntry{EventId: new(eventbus.PublicID(row))})
	}
	return out, nil
}

// refuse returns the error code and message for an invalid event. The code is empty if the event is valid.
func refuse(c *action.Call, e *events.PutEventsRequestEntry) (code, why string) {
	switch {
	case ptr.Val(e.Source) == "":
		return "InvalidArgument", "Parameter Source is not valid. Reason: Source is a required argument."
	case ptr.Val(e.DetailType) == "":
		return "InvalidArgument", "Parameter DetailType is not valid. Reason: DetailType is a required argument."
	case ptr.Val(e.Detail) == "":
		return "InvalidArgument", "Parameter Detail is not valid. Reason: Detail is a required argument."
	case !eventbus.HasRoom(c, c.Account):
		return "ThrottlingException", "Too many of the account's events are waiting for its rules. Try again shortly."
	case strings.HasPrefix(*e.Source, "aws."):
		return "NotAuthorizedForSourceException", "Not authorized for the source."
	case onDefault(c, e.EventBusName) != nil:
		return "ResourceNotFoundException", "The event bus does not exist. Only the default event bus is supported."
	}
	var object map[string]json.RawMessage
	if bounded.UnmarshalJSON(*e.Detail, &object) != nil || object == nil {
		return "MalformedDetail", "Detail is malformed."
	}
	return "", ""
}

func (a *API) testEventPattern(_ *action.Call, in *events.TestEventPatternRequest) (*events.TestEventPatternResponse, error) {
	p, err := pattern.Compile(*in.EventPattern)
	if err != nil {
		return nil, badPattern(err)
	}
	ok, err := p.Match([]byte(*in.Event))
	if err != nil {
		return nil, invalid("Parameter Event is not valid: %s.", apierr.Clip(err.Error()))
	}
	return &events.TestEventPatternResponse{Result: &ok}, nil
}
