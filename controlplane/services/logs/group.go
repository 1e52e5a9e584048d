package logs

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The limits: of an account in a region, and of a group.
const (
	maxGroups  = 5000
	maxStreams = 50_000
)

var (
	groupName  = namePattern{regexp.MustCompile(`^[-._/#A-Za-z0-9]+$`)}
	streamName = namePattern{regexp.MustCompile(`^[^:*\x00-\x1f]+$`)}
	retentions = []int64{1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653}
)

// namePattern matches names of up to 512 characters. The limit is not part of the expression, because compiling a
// repetition of that size would slow the start of every mica command.
type namePattern struct{ characters *regexp.Regexp }

func (p namePattern) matches(name string) bool {
	return utf8.RuneCountInString(name) <= 512 && p.characters.MatchString(name)
}

// groupNamed returns a copy of the caller's group, by the first of some names or ARNs that is given.
func groupNamed(c *action.Call, names ...*string) (*model.LogGroup, error) {
	if g := store.LogGroupsByName.First(c, store.Key(c.Account, c.Region, nameIn(c, ptr.Val(cmp.Or(names...))))); g != nil {
		return new(*g), nil
	}
	return nil, apierr.New("ResourceNotFoundException", "The specified log group does not exist.")
}

func streamNamed(c *action.Call, name string, group ...*string) (*model.LogGroup, *model.LogStream, error) {
	g, err := groupNamed(c, group...)
	if err != nil {
		return nil, nil, err
	}
	if s := store.LogStreamsByName.First(c, store.Key(g.ID, name)); s != nil {
		return g, s, nil
	}
	return nil, nil, apierr.New("ResourceNotFoundException", "The specified log stream does not exist.")
}

func (a *api) createGroup(c *action.Call, in *logs.CreateLogGroupRequest) (*logs.CreateLogGroupResult, error) {
	switch g, _ := groupNamed(c, in.LogGroupName); {
	case !groupName.matches(*in.LogGroupName):
		return nil, invalid("A log group name must consist of up to 512 letters, digits and the characters - . _ / #.")
	case g != nil:
		return nil, apierr.New("ResourceAlreadyExistsException", "The specified log group already exists")
	case store.LogGroupsByName.Count(c, store.Key(c.Account, c.Region, "")) >= maxGroups:
		return nil, apierr.New("LimitExceededException", "The account already has %d log groups, the maximum allowed.", maxGroups)
	}
	tags, err := tagRule.Add(nil, in.RequestTags())
	if err != nil {
		return nil, err
	}
	g := &model.LogGroup{
		ID: rand.Text(), Owned: c.Owner(), Name: *in.LogGroupName, Created: c.Now(), Tags: tags,
		InfrequentAccess: ptr.Val(in.LogGroupClass) == classInfrequent, Protected: ptr.Val(in.DeletionProtectionEnabled),
	}
	if (g.InfrequentAccess || g.Protected) && !c.Knows(schema.LogGroupOptions) {
		return nil, store.ErrUpgrading
	}
	if key := ptr.Val(in.KmsKeyId); key != "" {
		if err := a.setKey(c, g, key); err != nil {
			return nil, err
		}
	}
	return nil, store.LogGroups.Put(c.Tx, g)
}

const classInfrequent = "INFREQUENT_ACCESS"

func classOf(g *model.LogGroup) string {
	if g.InfrequentAccess {
		return classInfrequent
	}
	return "STANDARD"
}

func putDeletionProtection(c *action.Call, in *logs.PutLogGroupDeletionProtectionRequest) (*logs.PutLogGroupDeletionProtectionResult, error) {
	g, err := groupNamed(c, in.LogGroupIdentifier)
	if err != nil {
		return nil, err
	}
	if g.Protected = *in.DeletionProtectionEnabled; g.Protected && !c.Knows(schema.LogGroupOptions) {
		return nil, store.ErrUpgrading
	}
	return nil, store.LogGroups.Put(c.Tx, g)
}

var errProtected = apierr.New("ValidationException", "The log group has deletion protection. Turn it off with PutLogGroupDeletionProtection first.")

// setRetention sets for how many days a group keeps its events. Zero means forever.
func setRetention(c *action.Call, name *string, days int) error {
	g, err := groupNamed(c, name)
	if err != nil {
		return err
	}
	g.Days = days
	return store.LogGroups.Put(c.Tx, g)
}

func putRetention(c *action.Call, in *logs.PutRetentionPolicyRequest) (*logs.PutRetentionPolicyResult, error) {
	if !slices.Contains(retentions, *in.RetentionInDays) {
		return nil, invalid("Invalid retention value. Valid values are: %v", retentions)
	}
	return nil, setRetention(c, in.LogGroupName, int(*in.RetentionInDays))
}

func deleteRetention(c *action.Call, in *logs.DeleteRetentionPolicyRequest) (*logs.DeleteRetentionPolicyResult, error) {
	return nil, setRetention(c, in.LogGroupName, 0)
}

var taggable = kit.Taggable[model.LogGroup]{
	Rule: tagRule, Table: store.LogGroups,
	Find: func(c *action.Call, reference string) (*model.LogGroup, error) { return groupNamed(c, &reference) },
	Tags: func(row *model.LogGroup) *model.Tags { return &row.Tags },
}

// streamsOf returns a group's streams whose names begin with prefix, sorted by name.
func streamsOf(c *action.Call, g *model.LogGroup, prefix string) []*model.LogStream {
	return slices.Collect(store.LogStreamsByName.Prefix(c, store.Key(g.ID, prefix)))
}

func deleteGroup(c *action.Call, in *logs.DeleteLogGroupRequest) (*logs.DeleteLogGroupResult, error) {
	g, err := groupNamed(c, in.LogGroupName)
	if err != nil {
		return nil, err
	}
	if g.Protected {
		return nil, errProtected
	}
	for _, s := range streamsOf(c, g, "") {
		if err := store.LogStreams.Delete(c.Tx, s.ID); err != nil {
			return nil, err
		}
	}
	return nil, store.LogGroups.Delete(c.Tx, g.ID)
}

type withoutSizes struct{}

// WithoutSizes returns a call in which DescribeLogGroups does not ask the store of events, so that it can run in a transaction.
func WithoutSizes(c *action.Call) *action.Call {
	next := *c
	next.Context = context.WithValue(c.Context, withoutSizes{}, true)
	return &next
}

func (a *api) describeGroups(c *action.Call, in *logs.DescribeLogGroupsRequest) (*logs.DescribeLogGroupsResponse, error) {
	names := kit.Map(in.LogGroupIdentifiers, func(identifier string) string { return nameIn(c, identifier) })
	if len(names) > 0 && cmp.Or(in.LogGroupNamePrefix, in.LogGroupNamePattern) != nil {
		return nil, invalid("logGroupIdentifiers cannot be combined with logGroupNamePrefix or logGroupNamePattern.")
	}
	prefix := store.Key(c.Account, c.Region, ptr.Val(in.LogGroupNamePrefix))
	rows, next, err := kit.Page(c, pager, in.Limit, in.NextToken, kit.Listing[*model.LogGroup]{
		Name: prefix, Rows: store.LogGroupsByName.Prefix(c, prefix), Key: func(g *model.LogGroup) string { return g.Name },
		Match: func(g *model.LogGroup) bool {
			return strings.Contains(g.Name, ptr.Val(in.LogGroupNamePattern)) && (len(names) == 0 || slices.Contains(names, g.Name)) &&
				ptr.Or(in.LogGroupClass, classOf(g)) == classOf(g)
		},
	})
	out := &logs.DescribeLogGroupsResponse{LogGroups: []*logs.LogGroup{}, NextToken: next}
	for _, g := range rows {
		x := &logs.LogGroup{
			LogGroupName: &g.Name, CreationTime: new(g.Created.UnixMilli()), Arn: new(g.ARN() + ":*"), LogGroupArn: new(g.ARN()),
			LogGroupClass: new(classOf(g)), MetricFilterCount: new(int64(len(g.Filters))), StoredBytes: new(int64),
			RetentionInDays: ptr.NonZero(int64(g.Days)), KmsKeyId: ptr.NonZero(g.KMSKey), DeletionProtectionEnabled: &g.Protected,
		}
		out.LogGroups = append(out.LogGroups, x)
		if c.Value(withoutSizes{}) != nil {
			continue
		}

		extents, err := a.events.Extents(c, g.ID)
		if err != nil {
			return nil, err
		}
		for _, e := range extents {
			*x.StoredBytes += e.Bytes
		}
	}
	return out, err
}

func createStream(c *action.Call, in *logs.CreateLogStreamRequest) (*logs.CreateLogStreamResult, error) {
	switch g, err := groupNamed(c, in.LogGroupName); {
	case err != nil:
		return nil, err
	case !streamName.matches(*in.LogStreamName):
		return nil, invalid("A log stream name can be at most 512 characters long and cannot contain : or *.")
	case store.LogStreamsByName.Has(c, store.Key(g.ID, *in.LogStreamName)):
		return nil, apierr.New("ResourceAlreadyExistsException", "The specified log stream already exists")
	case store.LogStreamsByName.Count(c, store.Key(g.ID, "")) >= maxStreams:
		return nil, apierr.New("LimitExceededException", "The log group already has %d streams, the maximum allowed. Delete old streams.", maxStreams)
	default:
		return nil, store.LogStreams.Put(c.Tx, &model.LogStream{ID: rand.Text(), Group: g.ID, Account: g.Account, Name: *in.LogStreamName, Created: c.Now()})
	}
}

func deleteStream(c *action.Call, in *logs.DeleteLogStreamRequest) (*logs.DeleteLogStreamResult, error) {
	g, s, err := streamNamed(c, *in.LogStreamName, in.LogGroupName)
	if err != nil {
		return nil, err
	}
	if g.Protected {
		return nil, errProtected
	}
	return nil, store.LogStreams.Delete(c.Tx, s.ID)
}

func (a *api) describeStreams(c *action.Call, in *logs.DescribeLogStreamsRequest) (*logs.DescribeLogStreamsResponse, error) {
	g, err := groupNamed(c, in.LogGroupName, in.LogGroupIdentifier)
	if err != nil {
		return nil, err
	}
	byTime := ptr.Val(in.OrderBy) == "LastEventTime"
	if byTime && in.LogStreamNamePrefix != nil {
		return nil, invalid("Cannot order by LastEventTime with a logStreamNamePrefix.")
	}
	extents, err := a.events.Extents(c, g.ID)
	if err != nil {
		return nil, err
	}
	all, keys := streamsOf(c, g, ptr.Val(in.LogStreamNamePrefix)), map[string]string{}
	for _, s := range all {
		key := []byte(s.Name + "\x00")
		if byTime {
			key = fmt.Appendf(nil, "%013d%s", extents[s.ID].Last, key)
		}
		for i := range key {
			if ptr.Val(in.Descending) {
				key[i] = ^key[i]
			}
		}
		keys[s.ID] = string(key)
	}
	slices.SortFunc(all, func(a, b *model.LogStream) int { return strings.Compare(keys[a.ID], keys[b.ID]) })
	rows, next, err := kit.Page(c, pager, in.Limit, in.NextToken, kit.Listing[*model.LogStream]{
		Name: g.ID, Rows: slices.Values(all), Key: func(s *model.LogStream) string { return keys[s.ID] },
	})
	out := &logs.DescribeLogStreamsResponse{LogStreams: []*logs.LogStream{}, NextToken: next}
	for _, s := range rows {
		x := &logs.LogStream{LogStreamName: &s.Name, CreationTime: new(s.Created.UnixMilli()), Arn: new(g.ARN() + ":log-stream:" + s.Name), StoredBytes: new(int64)}
		if e, ok := extents[s.ID]; ok {
			x.FirstEventTimestamp, x.LastEventTimestamp, x.LastIngestionTime, x.UploadSequenceToken = &e.First, &e.Last, &e.Ingested, new(fmt.Sprint(e.Ingested))
		}
		out.LogStreams = append(out.LogStreams, x)
	}
	return out, err
}
