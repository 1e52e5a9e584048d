package logs

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxQueryDefinitions = 1000 // of an account in a region
	maxQueryGroups      = 50   // of a query definition
)

// checkQueryDefinition returns an error unless the caller has a query definition with an ID.
func checkQueryDefinition(c *action.Call, id string) error {
	if q := store.QueryDefinitions.Get(c, id); q == nil || !q.OwnedBy(c.Account, c.Region) {
		return apierr.New("ResourceNotFoundException", "The query definition %s does not exist.", apierr.Clip(id))
	}
	return nil
}

// putQueryDefinition creates a definition, or replaces all of the definition with the given ID. Names need not be unique.
func putQueryDefinition(c *action.Call, in *logs.PutQueryDefinitionRequest) (*logs.PutQueryDefinitionResponse, error) {
	q := &model.QueryDefinition{
		ID: ptr.Or(in.QueryDefinitionId, envelope.NewKeyID()), Owned: c.Owner(), Name: *in.Name,
		Language: ptr.Or(in.QueryLanguage, "CWLI"), Query: *in.QueryString, Groups: in.LogGroupNames, Modified: c.Now(),
	}
	switch {
	case len(q.Groups) > maxQueryGroups:
		return nil, invalid("A query definition can name at most %d log groups.", maxQueryGroups)
	case in.QueryDefinitionId != nil:
		if err := checkQueryDefinition(c, q.ID); err != nil {
			return nil, err
		}
	case store.QueryDefinitionsByOwner.Count(c, store.Key(c.Account, c.Region)) >= maxQueryDefinitions:
		return nil, apierr.New("LimitExceededException", "The account already has %d query definitions, the maximum allowed.", maxQueryDefinitions)
	}
	return &logs.PutQueryDefinitionResponse{QueryDefinitionId: &q.ID}, store.QueryDefinitions.Put(c.Tx, q)
}

func describeQueryDefinitions(c *action.Call, in *logs.DescribeQueryDefinitionsRequest) (*logs.DescribeQueryDefinitionsResponse, error) {
	key := func(q *model.QueryDefinition) string { return store.Key(q.Name, q.ID) }
	all := slices.SortedFunc(store.QueryDefinitionsByOwner.All(c, store.Key(c.Account, c.Region)),
		func(a, b *model.QueryDefinition) int { return strings.Compare(key(a), key(b)) })
	sizes := kit.Pager{Max: maxQueryDefinitions, Invalid: pager.Invalid}
	rows, next, err := kit.Page(c, sizes, in.MaxResults, in.NextToken, kit.Listing[*model.QueryDefinition]{
		Name: "DescribeQueryDefinitions", Rows: slices.Values(all), Key: key,
		Match: func(q *model.QueryDefinition) bool {
			return strings.HasPrefix(q.Name, ptr.Val(in.QueryDefinitionNamePrefix)) && ptr.Or(in.QueryLanguage, q.Language) == q.Language
		},
	})
	definitions := kit.Map(rows, func(q *model.QueryDefinition) *logs.QueryDefinition {
		return &logs.QueryDefinition{
			QueryDefinitionId: &q.ID, Name: &q.Name, QueryLanguage: &q.Language, QueryString: &q.Query, LogGroupNames: q.Groups,
			LastModified: new(q.Modified.UnixMilli()),
		}
	})
	return &logs.DescribeQueryDefinitionsResponse{QueryDefinitions: definitions, NextToken: next}, err
}

func deleteQueryDefinition(c *action.Call, in *logs.DeleteQueryDefinitionRequest) (*logs.DeleteQueryDefinitionResponse, error) {
	if err := checkQueryDefinition(c, *in.QueryDefinitionId); err != nil {
		return nil, err
	}
	return &logs.DeleteQueryDefinitionResponse{Success: new(true)}, store.QueryDefinitions.Delete(c.Tx, *in.QueryDefinitionId)
}
