package resource

import (
	"iter"
	"maps"
	"reflect"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Taggable reads and writes the tags of one resource type. All and Get see only the caller's resources.
type Taggable struct {
	Kind         IDKind
	ResourceType string
	Table        any // a *store.Table
	All          func(*action.Call) iter.Seq2[string, model.Tags]
	Get          func(c *action.Call, id string) (model.Tags, bool)
	Put          func(c *action.Call, id string, t model.Tags) error
}

// taggable returns the functions that read and write the type's tags. It skips rows with the id of another type,
// because the three types of image tasks share a table.
//
//go:noinline
func (r *Type[P]) taggable() Taggable {
	return Taggable{
		Kind:         r.Kind,
		ResourceType: r.Name,
		Table:        r.Table,
		All: func(c *action.Call) iter.Seq2[string, model.Tags] {
			return func(yield func(string, model.Tags) bool) {
				for row := range OwnedRows(r.byAccount)(c) {
					if id := r.ID(row); strings.HasPrefix(id, r.Kind.Prefix) && !yield(id, *r.tagsOf(row)) {
						return
					}
				}
			}
		},
		Get: func(c *action.Call, id string) (model.Tags, bool) {
			row, ok := OwnedByID(r.Table)(c, id)
			if !ok {
				return nil, false
			}
			return *r.tagsOf(row), true
		},
		Put: func(c *action.Call, id string, tags model.Tags) error {
			row := shallowCopy(r.Table.Get(c, id)).(P)
			if r.CheckTags != nil {
				if err := r.CheckTags(row, tags); err != nil {
					return err
				}
			}

			*r.tagsOf(row) = tags
			return r.Table.Put(c.Tx, row)
		},
	}
}

// shallowCopy returns a pointer to a copy of the struct that row points to.
func shallowCopy(row any) any {
	from := reflect.ValueOf(row).Elem()
	to := reflect.New(from.Type())
	to.Elem().Set(from)
	return to.Interface()
}

// CheckNotReserved returns an error for a tag key that begins with "aws:".
func CheckNotReserved(key string) error {
	if kit.ReservedTag(key) {
		return apierr.New("InvalidParameterValue", "Value ( %s ) for parameter key is invalid. Tag keys starting with 'aws:' are reserved for internal use", apierr.Clip(key))
	}
	return nil
}

// CheckTags returns an error for a tag that is not allowed, and for a duplicate key.
func CheckTags(tags []*gen.Tag) error {
	seen := map[string]bool{}
	for _, t := range tags {
		if t == nil || ptr.Val(t.Key) == "" {
			return apierr.New("InvalidTagKey.Malformed", "Tag keys must not be empty.")
		}
		key, value := *t.Key, ptr.Val(t.Value)
		if err := CheckNotReserved(key); err != nil {
			return err
		}
		switch {
		case utf8.RuneCountInString(key) > kit.MaxTagKey:
			return apierr.New("InvalidParameterValue", "Tag key exceeds the maximum length of %d characters", kit.MaxTagKey)
		case utf8.RuneCountInString(value) > kit.MaxTagValue:
			return apierr.New("InvalidParameterValue", "Tag value exceeds the maximum length of %d characters", kit.MaxTagValue)
		case strings.ContainsFunc(key+value, unicode.IsControl) || !utf8.ValidString(key+value):
			return apierr.New("InvalidParameterValue", "The tag '%s' contains invalid characters.", apierr.Clip(strings.ToValidUTF8(key, "?")))
		case seen[key]:
			return apierr.New("InvalidParameterValue", "Duplicate tag key '%s' specified.", key)
		}
		seen[key] = true
	}
	return nil
}

// ToTags converts tags for a response, sorted by key. It returns nil if there are no tags.
func ToTags(t model.Tags) []*gen.Tag {
	if len(t) == 0 {
		return nil
	}
	out := make([]*gen.Tag, 0, len(t))
	for _, k := range slices.Sorted(maps.Keys(t)) {
		out = append(out, &gen.Tag{Key: &k, Value: new(t[k])})
	}
	return out
}

// ParseTagSpecs returns the tags of a request that creates resources, by resource type. The allowed types are the types
// that the action creates.
func ParseTagSpecs(specs []*gen.TagSpecification, allowed ...string) (map[string]model.Tags, error) {
	out := map[string]model.Tags{}
	for _, s := range specs {
		if s == nil || s.ResourceType == nil {
			return nil, apierr.New("InvalidParameterValue", "Tag specification resource type must have a value")
		}
		if !slices.Contains(allowed, *s.ResourceType) {
			return nil, apierr.New("InvalidParameterValue", "'%s' is not a valid taggable resource type for this operation.", apierr.Clip(*s.ResourceType))
		}
		if out[*s.ResourceType] != nil {
			return nil, apierr.New("InvalidParameterValue", "The same resource type may not be specified more than once in tag specifications")
		}
		if len(s.Tags) == 0 {
			return nil, apierr.New("InvalidParameterValue", "Tag specification must have at least one tag")
		}
		if err := CheckTags(s.Tags); err != nil {
			return nil, err
		}
		if len(s.Tags) > kit.MaxTags {
			return nil, apierr.New("TagLimitExceeded", "The maximum number of Tags for a resource is %d; the request has %d.", kit.MaxTags, len(s.Tags))
		}
		out[*s.ResourceType] = NewTags([]*gen.TagSpecification{s}, *s.ResourceType)
	}
	return out, nil
}

// CheckTagSpecs returns the error of ParseTagSpecs.
func CheckTagSpecs(specs []*gen.TagSpecification, allowed ...string) error {
	_, err := ParseTagSpecs(specs, allowed...)
	return err
}

// NewTags returns a new map with the tags for one resource type. The specifications must have passed CheckTagSpecs.
func NewTags(specs []*gen.TagSpecification, resourceType string) model.Tags {
	tags := model.Tags{}
	for _, s := range specs {
		if *s.ResourceType == resourceType {
			for _, t := range s.Tags {
				tags[*t.Key] = ptr.Val(t.Value)
			}
		}
	}
	return tags
}

// TagsOrEmpty is like ToTags, for responses in which EC2 also shows an empty tag set.
func TagsOrEmpty(t model.Tags) []*gen.Tag {
	if tags := ToTags(t); tags != nil {
		return tags
	}
	return []*gen.Tag{}
}
