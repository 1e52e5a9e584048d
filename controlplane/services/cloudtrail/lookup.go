package cloudtrail

import (
	"encoding/json"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudtrail"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) lookupEvents(c *action.Call, in *cloudtrail.LookupEventsRequest) (*cloudtrail.LookupEventsResponse, error) {
	out := &cloudtrail.LookupEventsResponse{Events: []*cloudtrail.Event{}}
	q := trail.Query{Account: c.Account, Region: c.Region, Max: int(ptr.Or(in.MaxResults, 50))}
	if len(in.LookupAttributes) > 1 {
		return nil, apierr.New("InvalidLookupAttributesException", "You can specify only one lookup attribute.")
	}
	for _, at := range in.LookupAttributes {
		q.Attribute, q.Value = *at.AttributeKey, *at.AttributeValue
	}
	if in.StartTime != nil {
		q.After = in.StartTime.UnixNano()
	}
	if account := store.Accounts.Get(c, c.Account); account != nil && !account.LastReset.IsZero() {
		q.After = max(q.After, account.LastReset.UnixNano())
	}
	if in.EndTime != nil {
		q.Before = in.EndTime.Add(time.Second).UnixNano() // CloudTrail counts in seconds
	}
	if in.StartTime != nil && in.EndTime != nil && in.EndTime.Before(*in.StartTime) {
		return nil, apierr.New("InvalidTimeRangeException", "The start time must be before the end time.")
	}
	if in.NextToken != nil {
		before, err := strconv.ParseInt(*in.NextToken, 36, 64)
		if err != nil || before <= 0 {
			return nil, apierr.New("InvalidNextTokenException", "The pagination token is not valid. Pass the token of the previous response, unchanged.")
		}
		q.Before = before
	}
	if a.env.LookupCalls == nil || in.EventCategory != nil { // there are no insights
		return out, nil
	}
	found, err := a.env.LookupCalls(c.Context, q)
	if err != nil {
		return nil, err
	}
	for _, e := range found.Entries {
		shown, err := show(e)
		if err != nil {
			return nil, err
		}
		out.Events = append(out.Events, shown)
	}
	if found.Down > 0 {
		out.NextToken = new(strconv.FormatInt(found.Down, 36))
	}
	return out, nil
}

func show(e trail.Entry) (*cloudtrail.Event, error) {
	var r trail.Record
	if err := json.Unmarshal(e.Event, &r); err != nil {
		return nil, err
	}
	out := &cloudtrail.Event{
		EventId: &r.ID, EventName: &r.Name, ReadOnly: new(strconv.FormatBool(r.ReadOnly)), EventTime: new(time.Unix(e.At/1e9, 0).UTC()), EventSource: &r.Source,
		Username: new(r.Username()), Resources: []*cloudtrail.Resource{}, CloudTrailEvent: new(string(e.Event)),
		AccessKeyId: ptr.NonZero(r.Identity.AccessKey),
	}
	for _, x := range r.Resources {
		out.Resources = append(out.Resources, &cloudtrail.Resource{ResourceType: &x.Type, ResourceName: &x.Name})
	}
	return out, nil
}
