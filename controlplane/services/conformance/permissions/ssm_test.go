package permissions

import (
	"errors"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func init() {
	fixtures["ssm"] = func(w *world) {
		do[ssm.PutParameterResult](w, "ssm:PutParameter", &ssm.PutParameterRequest{
			Name: new("/app/db"), Type: new("String"), Value: new("v"), Tags: []*ssm.Tag{{Key: new("team"), Value: new("a")}},
		})
		w.set(map[string]string{"Name": "/app/db", "Path": "/app/db", "ResourceId": "/app/db"})
		managedNodesFixture(w)
	}
}

func managedNodesFixture(w *world) {
	tags := []*ssm.Tag{{Key: new("team"), Value: new("a")}}
	do[ssm.CreateDocumentResult](w, "ssm:CreateDocument", &ssm.CreateDocumentRequest{
		Name: new("greet"), Tags: tags,
		Content: new(`{"schemaVersion":"2.2","mainSteps":[{"name":"greet","action":"aws:runShellScript","inputs":{"runCommand":["true"]}}]}`),
	})
	instance, owner := "i-0123456789abcdef0", model.Owned{Account: account, Region: region}
	w.update(func(tx *store.Tx) error {
		return errors.Join(
			store.Instances.Put(tx, &model.Instance{ID: instance, Owned: owner, Tags: model.Tags{"team": "a"}}),
			store.SSMSessions.Put(tx, &model.SSMSession{ID: "root-1", Owned: owner, Instance: instance, CallerID: account}),
		)
	})
	association := *do[ssm.CreateAssociationResult](w, "ssm:CreateAssociation", &ssm.CreateAssociationRequest{
		Name: new("greet"), InstanceId: &instance, Tags: tags,
	}).AssociationDescription.AssociationId
	w.set(map[string]string{"DocumentName": "greet", "InstanceId": instance, "Target": instance, "AssociationId": association, "SessionId": "root-1"})
	for a := range w.Registry.Actions() {
		if a.Of == ssm.Service && a.Resource != "parameter" {
			w.values[a.Name+".Name"] = "greet"
		}
	}
	w.update(func(tx *store.Tx) error {
		return errors.Join(
			store.MaintenanceWindows.Put(tx, &model.MaintenanceWindow{ID: "mw-1", Owned: owner, Tags: model.Tags{"team": "a"}}),
			store.WindowOpenings.Put(tx, &model.WindowOpening{ID: "opening", Owned: owner, Window: "mw-1"}),
			store.Automations.Put(tx, &model.Automation{ID: "run", Owned: owner, Tags: model.Tags{"team": "a"}}),
		)
	})
	w.set(map[string]string{"WindowId": "mw-1", "WindowExecutionId": "opening", "AutomationExecutionId": "run"})
	for kind, id := range map[string]string{"Document": "greet", "Association": association, "MaintenanceWindow": "mw-1", "Automation": "run"} {
		for name, in := range map[string]wire.Input{
			"AddTagsToResource":      &ssm.AddTagsToResourceRequest{ResourceType: &kind, ResourceId: &id, Tags: tags},
			"RemoveTagsFromResource": &ssm.RemoveTagsFromResourceRequest{ResourceType: &kind, ResourceId: &id, TagKeys: []string{"team"}},
			"ListTagsForResource":    &ssm.ListTagsForResourceRequest{ResourceType: &kind, ResourceId: &id},
		} {
			w.extra[name] = append(w.extra[name], in)
		}
	}
}
