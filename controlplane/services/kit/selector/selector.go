// Package selector describes what a selector matches now. A selector is the part of a request that chooses resources by
// their tags, such as the targets of a command. Each service evaluates its own selectors, with the code that does its work.
package selector

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Query asks what a selector matches.
type Query struct {
	// Kind names the work that the selector is for, such as "backup" or "command".
	Kind string `json:"kind"`
	// Selector has the form that it has in the service's API.
	Selector json.RawMessage `json:"selector"`
	// Tags are the tags that the user has typed. The preview reports existing tags that resemble them.
	Tags []Tag `json:"tags"`
}

// Tag is a key with its value.
type Tag struct {
	Key   string `json:"key"`
	Value string `json:"value"`
}

// Resource is something that a selector can match.
type Resource struct {
	ID   string
	Tags model.Tags
}

// Selection is a service's answer to a Query.
type Selection struct {
	// Candidates are all resources that would match if they had the right tags.
	Candidates []Resource
	Matched    []Resource
	// Stopped and Unmanaged are the matched instances in which a command cannot run.
	Stopped, Unmanaged []Resource
}

// Preview summarizes a Selection. Its size does not grow with the number of resources.
type Preview struct {
	Matched   Names `json:"matched"`
	Stopped   Names `json:"stopped"`
	Unmanaged Names `json:"unmanaged"`
	// Similar counts the resources with each tag that differs from a typed tag only in case, spaces or punctuation.
	Similar map[string]int `json:"similar,omitempty"`
	// OtherValues are the other tags that have a typed key. Tags have the form KEY=VALUE.
	OtherValues Names `json:"other_values"`
}

// Names has the length of a list, and its first few entries.
type Names struct {
	Count int      `json:"count"`
	First []string `json:"first,omitempty"`
}

const (
	mostNamed = 8
	// MaxTags limits Query.Tags, because each is compared with the tags of every candidate.
	MaxTags = 30
)

// Decode reads a query's selector.
func Decode[T any](raw json.RawMessage) (out T, err error) {
	if err := json.Unmarshal(raw, &out); err != nil {
		return out, Invalid("The selector does not have the form that its service expects.")
	}
	return out, nil
}

// Invalid returns the error for a malformed query.
func Invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

// Preview summarizes the selection, and looks for the tags that the user may have meant.
func (s Selection) Preview(typed []Tag) Preview {
	similar, others := map[string]int{}, map[string]bool{}
	matched := map[string]bool{}
	for _, r := range s.Matched {
		matched[r.ID] = true
	}

	for _, want := range typed {
		wantKey, wantValue := fold(want.Key), fold(want.Value)
		for _, r := range s.Candidates {
			value, hasKey := r.Tags[want.Key]
			if matched[r.ID] || (hasKey && value == want.Value) {
				continue
			}

			for key, value := range r.Tags {
				switch {
				case fold(key) != wantKey:
				case fold(value) == wantValue:
					similar[key+"="+value]++
				default:
					others[key+"="+value] = true
				}
			}
		}
	}

	shown := firstOf(slices.Collect(maps.Keys(similar))).First
	maps.DeleteFunc(similar, func(tag string, _ int) bool { return !slices.Contains(shown, tag) })

	return Preview{
		Matched:     namesOf(s.Matched),
		Stopped:     namesOf(s.Stopped),
		Unmanaged:   namesOf(s.Unmanaged),
		Similar:     similar,
		OtherValues: firstOf(slices.Collect(maps.Keys(others))),
	}
}

var withoutPunctuation = strings.NewReplacer(" ", "", "\t", "", "_", "", ".", "", "-", "")

func fold(text string) string { return withoutPunctuation.Replace(strings.ToLower(text)) }

func namesOf(resources []Resource) Names {
	var names []string
	for _, r := range resources {
		names = append(names, cmp.Or(r.Tags["Name"], r.ID))
	}
	return firstOf(names)
}

func firstOf(all []string) Names {
	slices.Sort(all)
	return Names{Count: len(all), First: all[:min(len(all), mostNamed)]}
}
