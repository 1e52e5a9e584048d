package secretsmanager

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/micacloud/mica/controlplane/api/action"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

func pager(size int64) kit.Pager {
	return kit.Pager{Max: size, Invalid: "InvalidParameterException", BadToken: "InvalidNextTokenException"}
}

func ownSecrets(c *action.Call) iter.Seq[*model.Secret] {
	return store.SecretsByName.Prefix(c, store.Key(c.Account, c.Region, ""))
}

func listSecrets(c *action.Call, in *sm.ListSecretsRequest) (*sm.ListSecretsResponse, error) {
	rows, next, err := pageOfSecrets(c, 100, in)
	return &sm.ListSecretsResponse{SecretList: kit.Map(rows, entryOf), NextToken: next}, err
}

func pageOfSecrets(c *action.Call, size int64, in *sm.ListSecretsRequest) ([]*model.Secret, *string, error) {
	if slices.ContainsFunc(in.Filters, func(f *sm.Filter) bool { return f == nil || f.Key == nil || len(f.Values) == 0 }) {
		return nil, nil, invalid("Each filter needs a Key and at least one value.")
	}
	by, order := ptr.Val(in.SortBy), ptr.Val(in.SortOrder)
	var rows []*model.Secret
	keys := map[string]string{}
	for s := range ownSecrets(c) {
		if (s.Deleted.IsZero() || ptr.Val(in.IncludePlannedDeletion)) && !slices.ContainsFunc(in.Filters, func(f *sm.Filter) bool { return !matches(s, f) }) {
			rows, keys[s.Name] = append(rows, s), sortKey(s, by, order == "desc")
		}
	}
	slices.SortFunc(rows, func(x, y *model.Secret) int { return cmp.Compare(keys[x.Name], keys[y.Name]) })
	return kit.Page(c, pager(size), in.MaxResults, in.NextToken, kit.Listing[*model.Secret]{
		Name: "ListSecrets" + by + order, Rows: slices.Values(rows), Key: func(s *model.Secret) string { return keys[s.Name] },
	})
}

func timeKey(t time.Time) string { return fmt.Sprintf("%020d", t.UnixNano()) }

// sortKey returns a unique key that ascends in the requested order, as paging requires.
func sortKey(s *model.Secret, by string, descending bool) string {
	key := s.Name + " " // a space sorts before all characters of names, so no key is a prefix of another
	switch by {
	case "last-changed-date":
		key = timeKey(s.Changed) + key
	case "created-date", "":
		key = timeKey(s.Created) + key
	}
	if descending {
		return strings.Map(func(r rune) rune { return ' ' + '~' - r }, key)
	}
	return key
}

// matches reports whether a secret has one of a filter's plain values, and none of the values that begin with "!".
func matches(s *model.Secret, f *sm.Filter) bool {
	required, found := false, false
	for _, text := range f.Values {
		text, negated := strings.CutPrefix(text, "!")
		has := hasPrefix(s, *f.Key, text)
		if negated && has {
			return false
		}
		required, found = required || !negated, found || has
	}
	return found || !required
}

func hasPrefix(s *model.Secret, attribute, prefix string) bool {
	switch attribute {
	case "name":
		return strings.HasPrefix(s.Name, prefix)
	case "description":
		return strings.HasPrefix(strings.ToLower(s.Description), strings.ToLower(prefix))
	case "tag-key":
		return anyBegins(slices.Collect(maps.Keys(s.Tags)), prefix)
	case "tag-value":
		return anyBegins(slices.Collect(maps.Values(s.Tags)), prefix)
	case "all":
		have := words(s.Name + " " + s.Description)
		for key, text := range s.Tags {
			have = append(have, words(key+" "+text)...)
		}
		return !slices.ContainsFunc(words(prefix), func(word string) bool { return !anyBegins(have, word) })
	}
	return false // no secret has a primary region or an owning service
}

func anyBegins(texts []string, prefix string) bool {
	return slices.ContainsFunc(texts, func(text string) bool { return strings.HasPrefix(text, prefix) })
}

func words(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}
