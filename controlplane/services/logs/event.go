package logs

import (
	"cmp"
	"fmt"
	"math"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxEvents = 10_000  // of a request or an answer
	maxBytes  = 1 << 20 // of an answer
	maxAge    = 14 * 24 * time.Hour
	maxAhead  = 2 * time.Hour
	// A page makes at most readsAPage reads of eventsARead events each. If none matches, the page is empty but has a
	// token.
	eventsARead, readsAPage = 1000, 50
)

func (a *api) putEvents(c *action.Call, in *logs.PutLogEventsRequest) (*logs.PutLogEventsResponse, error) {
	g, s, err := streamNamed(c, *in.LogStreamName, in.LogGroupName)
	switch {
	case err != nil:
		return nil, err
	case !slices.IsSortedFunc(in.LogEvents, func(a, b *logs.InputLogEvent) int { return cmp.Compare(*a.Timestamp, *b.Timestamp) }):
		return nil, invalid("Log events in a single PutLogEvents request must be in chronological order.")
	}
	var (
		events   []model.LogEvent
		rejected logs.RejectedLogEventsInfo
	)
	now := time.Now()
	for i, e := range in.LogEvents {
		switch at := *e.Timestamp; {
		case at < now.Add(-maxAge).UnixMilli():
			rejected.TooOldLogEventEndIndex = new(int64(i + 1))
		case at < g.Oldest(now):
			rejected.ExpiredLogEventEndIndex = new(int64(i + 1))
		case at > now.Add(maxAhead).UnixMilli():
			rejected.TooNewLogEventStartIndex = cmp.Or(rejected.TooNewLogEventStartIndex, new(int64(i)))
		default:
			events = append(events, model.LogEvent{At: at, Message: *e.Message})
		}
	}
	if n := len(events); n > 0 && events[n-1].At-events[0].At > (24*time.Hour).Milliseconds() {
		return nil, invalid("The batch of log events in a single PutLogEvents request cannot span more than 24 hours.")
	}
	if len(events) > 0 {
		if err := a.ingest(c, g, s, eventsOf(s, events)); err != nil {
			return nil, err
		}
	}
	// Any token is accepted, but agents expect one.
	out := &logs.PutLogEventsResponse{NextSequenceToken: new(fmt.Sprint(now.UnixMilli()))}
	if len(events) < len(in.LogEvents) {
		out.RejectedLogEventsInfo = &rejected
	}
	return out, nil
}

// ingest stores the events of a client, and the metrics that are embedded in them.
func (a *api) ingest(c *action.Call, g *model.LogGroup, s *model.LogStream, events []model.LogEvent) error {
	if err := a.writer.admit(c, g); err != nil {
		return err
	}
	if g.KMSKey != "" {
		if err := a.requireKey(c, g, g.KMSKey, "GenerateDataKey"); err != nil {
			return err
		}
	}
	stored, err := a.writer.encrypt(c, g, events)
	if err != nil {
		return err
	}
	if err := a.writer.put(g, stored); err != nil {
		return apierr.WithStatus(http.StatusServiceUnavailable, "ServiceUnavailableException", "Failed to store the log events: %s.", err)
	}
	a.writer.filter(g, s, events)
	if !g.InfrequentAccess {
		a.writer.putSamples(g, embeddedSamples(g.Owned, events, time.Now()))
	}
	return nil
}

// token matches a page token: a direction and the id of the last event examined.
var token = lazy.Regexp(`^[fb]/[0-9]{1,60}$`)

func query(g *model.LogGroup, from, to, limit *int64, next *string) (model.LogQuery, error) {
	q := model.LogQuery{Group: g.ID, From: max(ptr.Val(from), g.Oldest(time.Now())), To: cmp.Or(ptr.Val(to), math.MaxInt64), Limit: int(cmp.Or(ptr.Val(limit), maxEvents))}
	if next != nil {
		if !token.MatchString(*next) {
			return q, errToken
		}
		q.Backward, q.Beyond = (*next)[0] == 'b', (*next)[2:]
	}
	return q, nil
}

// read returns a page of matching events, and the id to continue after if there are more. A page ends before an event
// that cannot be decrypted, so that the readable events are not lost. The next page then fails.
func (a *api) read(c *action.Call, g *model.LogGroup, q model.LogQuery, match func(model.LogEvent) bool) (
	out []model.LogEvent, next string, err error,
) {
	most, bytes, decrypt := q.Limit, 0, a.decrypter(c, g)
	if len(g.DataKeys) > 0 {
		q.Contains = nil // the engine cannot search ciphertext
	}
	q.Limit = eventsARead
	for range readsAPage {
		events, err := a.events.Read(c, q)
		if err != nil || len(events) == 0 {
			return out, "", err
		}
		for _, e := range events {
			if e.Message, err = decrypt(e); err != nil && len(out) > 0 {
				return out, q.Beyond, nil
			} else if err != nil {
				return nil, "", err
			}
			if match(e) {
				if bytes += len(e.Message); len(out) == most || (len(out) > 0 && bytes > maxBytes) {
					return out, q.Beyond, nil
				}
				out = append(out, e)
			}
			q.Beyond = e.ID
		}
	}
	return out, q.Beyond, nil
}

func (a *api) getEvents(c *action.Call, in *logs.GetLogEventsRequest) (*logs.GetLogEventsResponse, error) {
	g, s, err := streamNamed(c, *in.LogStreamName, in.LogGroupName, in.LogGroupIdentifier)
	if err != nil {
		return nil, err
	}
	q, err := query(g, in.StartTime, in.EndTime, in.Limit, in.NextToken)
	if err != nil {
		return nil, err
	}
	q.Streams, q.To = []string{s.ID}, q.To-1
	if in.NextToken == nil { // this action leaves out its end time
		q.Backward = !ptr.Val(in.StartFromHead)
	}
	events, _, err := a.read(c, g, q, func(model.LogEvent) bool { return true })
	if q.Backward {
		slices.Reverse(events)
	}
	first, last := cmp.Or(q.Beyond, "0"), cmp.Or(q.Beyond, "0") // an unchanged token tells clients that they have reached the end
	if len(events) > 0 {
		first, last = events[0].ID, events[len(events)-1].ID
	}
	out := &logs.GetLogEventsResponse{Events: []*logs.OutputLogEvent{}, NextBackwardToken: new("b/" + first), NextForwardToken: new("f/" + last)}
	for _, e := range events {
		out.Events = append(out.Events, &logs.OutputLogEvent{Timestamp: &e.At, IngestionTime: &e.Ingested, Message: &e.Message})
	}
	return out, err
}

func (a *api) filterEvents(c *action.Call, in *logs.FilterLogEventsRequest) (*logs.FilterLogEventsResponse, error) {
	g, err := groupNamed(c, in.LogGroupName, in.LogGroupIdentifier)
	if err != nil {
		return nil, err
	}
	if len(in.LogStreamNames) > 0 && in.LogStreamNamePrefix != nil {
		return nil, invalid("Specify either logStreamNames or logStreamNamePrefix, not both.")
	}
	p, err := parsePattern(ptr.Val(in.FilterPattern))
	if err != nil {
		return nil, invalid("Invalid filter pattern: %s.", err)
	}
	q, err := query(g, in.StartTime, in.EndTime, in.Limit, in.NextToken)
	if err != nil {
		return nil, err
	}
	names := map[string]*string{}
	for _, s := range streamsOf(c, g, ptr.Val(in.LogStreamNamePrefix)) {
		if len(in.LogStreamNames) == 0 || slices.Contains(in.LogStreamNames, s.Name) {
			names[s.ID], q.Streams = &s.Name, append(q.Streams, s.ID)
		}
	}
	q.Contains = p.contains
	if len(q.Streams) > 100 {
		q.Streams = nil // too many to list, so they are filtered below
	}
	events, next, err := a.read(c, g, q, func(e model.LogEvent) bool { return names[e.Stream] != nil && p.matches(e.Message) })
	out := &logs.FilterLogEventsResponse{Events: []*logs.FilteredLogEvent{}, SearchedLogStreams: []*logs.SearchedLogStream{}}
	if next != "" {
		out.NextToken = new("f/" + next)
	}
	for _, e := range events {
		out.Events = append(out.Events, &logs.FilteredLogEvent{EventId: &e.ID, LogStreamName: names[e.Stream], Timestamp: &e.At, IngestionTime: &e.Ingested, Message: &e.Message})
	}
	return out, err
}
