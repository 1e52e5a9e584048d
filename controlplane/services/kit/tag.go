package kit

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The limits on tags, which are the same in all services. Lengths count characters, not bytes.
const (
	MaxTags     = 50
	MaxTagKey   = 128
	MaxTagValue = 256
)

// TagRule checks tags. A service only chooses its error codes.
type TagRule struct {
	// Invalid is the error code for a key or value that is not allowed.
	Invalid string
	// TooMany is the error code for more than MaxTags tags. Empty means Invalid.
	TooMany string
	// FoldCase makes keys that differ only in case the same key, as in IAM.
	FoldCase bool
}

// ReservedTag reports whether a key belongs to the cloud. Users cannot set such tags, and they do not
// count towards MaxTags.
func ReservedTag(key string) bool { return len(key) >= 4 && strings.EqualFold(key[:4], "aws:") }

// Check returns an error unless a user may set the tag.
func (r TagRule) Check(key, value string) error {
	switch {
	case key == "":
		return apierr.New(r.Invalid, "A tag key must not be empty.")
	case ReservedTag(key):
		return apierr.New(r.Invalid, "The tag key %q is not allowed: keys that begin with aws: are reserved.", apierr.Clip(key))
	case utf8.RuneCountInString(key) > MaxTagKey:
		return apierr.New(r.Invalid, "The tag key %q is longer than %d characters.", apierr.Clip(key), MaxTagKey)
	case utf8.RuneCountInString(value) > MaxTagValue:
		return apierr.New(r.Invalid, "The value of the tag %q is longer than %d characters.", key, MaxTagValue)
	}
	return nil
}

// Add returns a copy of have with more tags. Pass the request's RequestTags(), which is also what policies see.
func (r TagRule) Add(have model.Tags, more []wire.Tag) (model.Tags, error) {
	out := have.Clone()
	for _, t := range more {
		key, value := ptr.Val(t.Key), ptr.Val(t.Value)
		if err := r.Check(key, value); err != nil {
			return nil, err
		}
		r.delete(out, key)
		out[key] = value
		if len(out) > len(have) && countOwn(out) > MaxTags {
			return nil, apierr.New(cmp.Or(r.TooMany, r.Invalid), "A resource can have at most %d tags.", MaxTags)
		}
	}
	return out, nil
}

// Remove returns a copy of have without some keys. It ignores keys that do not exist. It also removes reserved keys,
// because older releases let users set them in some services: a service that sets such tags itself must refuse first.
func (r TagRule) Remove(have model.Tags, keys []string) model.Tags {
	out := have.Clone()
	for _, key := range keys {
		r.delete(out, key)
	}
	return out
}

func (r TagRule) delete(tags model.Tags, key string) {
	delete(tags, key)
	if r.FoldCase {
		maps.DeleteFunc(tags, func(other, _ string) bool { return strings.EqualFold(other, key) })
	}
}

func countOwn(tags model.Tags) (n int) {
	for key := range tags {
		if !ReservedTag(key) {
			n++
		}
	}
	return n
}

// TagList returns tags in the order of their keys, as a service's own type. The result is never nil.
func TagList[T any](tags model.Tags, tag func(key, value *string) T) []T {
	out := make([]T, 0, len(tags))
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		out = append(out, tag(&key, new(tags[key])))
	}
	return out
}

// TagActions reads and changes the tags of one type of resource.
type TagActions interface {
	Change(c *action.Call, id string, in wire.Input) error
	Get(c *action.Call, id string) (model.Tags, error)
}

// Taggable implements the tag actions for one kind of row.
type Taggable[R any] struct {
	Rule  TagRule
	Table *store.Table[*R]
	// Find returns the caller's row that a request names, usually by its ARN, or the service's error.
	Find func(c *action.Call, reference string) (*R, error)
	Tags func(*R) *model.Tags
}

// Change adds the tags that a request carries, and removes the keys that it lists.
func (t Taggable[R]) Change(c *action.Call, reference string, in wire.Input) error {
	row, err := t.Find(c, reference)
	if err != nil {
		return err
	}
	next := *row
	tags := t.Tags(&next)
	if in, ok := in.(wire.Untagging); ok {
		*tags = t.Rule.Remove(*tags, in.RemovedTagKeys())
	}
	if in, ok := in.(wire.Tagging); ok {
		if *tags, err = t.Rule.Add(*tags, in.RequestTags()); err != nil {
			return err
		}
	}
	return t.Table.Put(c.Tx, &next)
}

// Get returns the tags of the row that a request names.
func (t Taggable[R]) Get(c *action.Call, reference string) (model.Tags, error) {
	row, err := t.Find(c, reference)
	if err != nil {
		return nil, err
	}
	return *t.Tags(row), nil
}

// Of implements Service.Tags, if Find accepts ARNs.
func (t Taggable[R]) Of(c *action.Call, resource arn.ARN) model.Tags {
	tags, _ := t.Get(c, resource.String())
	return tags
}
