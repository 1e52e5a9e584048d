package nodes

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

var unsetKeys = map[string]string{
	"ssm:DocumentCategories": "documents have no categories",
	"ssm:AccessRequestId":    "there is no just-in-time access",
}

// Resources returns the resources of a request for one of this package's actions, or for the tags of its resources.
func Resources(c *action.Call, in wire.Input) (out []wire.Resource) {
	switch in := in.(type) {
	case *ssm.CancelCommandRequest, *ssm.GetCommandInvocationRequest, *ssm.ListCommandsRequest, *ssm.ListCommandInvocationsRequest,
		*ssm.ListInventoryEntriesRequest:
		return nil // AWS authorizes these on "*"
	case *ssm.SendCommandRequest:
		return runResources(c, model.RunRequest{Document: *in.DocumentName, InstanceIDs: in.InstanceIds, Targets: targetsOf(in.Targets)})
	case *ssm.StartAutomationExecutionRequest:
		return append(runbookResources(c, *in.DocumentName, ptr.Val(in.DocumentVersion)), withTagging(automationResource(c, "*"), in.Tags)[1:]...)
	case *ssm.CreateDocumentRequest:
		res := wire.Resource{ARN: c.ARN("ssm", "document/"+*in.Name)}
		return withTagging(res.With("ssm:DocumentType", ptr.Or(in.DocumentType, document.TypeCommand)), in.Tags)
	case *ssm.CreateAssociationRequest:
		run := model.RunRequest{Document: *in.Name, InstanceIDs: kit.Members(in, "InstanceId"), Targets: targetsOf(in.Targets)}
		return append(runResources(c, run), withTagging(associationResource(c, "*"), in.Tags)...)
	case *ssm.StartSessionRequest:
		// The document is always authorized. Otherwise a user who may only forward a port could leave it out and get a shell.
		out = runResources(c, model.RunRequest{Document: ptr.Or(in.DocumentName, document.DefaultSession), InstanceIDs: []string{*in.Target}})
		return kit.Map(out, func(r wire.Resource) wire.Resource { return r.With("ssm:SessionDocumentAccessCheck", "true") })
	case *ssm.DeleteAssociationRequest, *ssm.DescribeAssociationRequest:
		if a, err := namedAssociation(c, "", kit.Member(in, "Name"), kit.Member(in, "InstanceId")); err == nil {
			out = append(out, associationResource(c, a.ID))
		}
	}
	add := func(resource func(*action.Call, string) wire.Resource, members ...string) {
		for _, name := range kit.Members(in, members...) {
			out = append(out, resource(c, name))
		}
	}
	add(documentResource, "Name")
	add(associationResource, "AssociationId", "AssociationIds")
	add(instanceResource, "InstanceId", "InstanceIds", "Target")
	add(sessionResource, "SessionId")
	add(automationResource, "AutomationExecutionId")
	switch kit.Member(in, "ResourceType") {
	case "Document":
		add(documentResource, "ResourceId")
	case "MaintenanceWindow":
		add(windowResource, "ResourceId")
	case "Automation":
		add(automationResource, "ResourceId")
	default:
		add(associationResource, "ResourceId")
	}
	return out
}

func withTagging(res wire.Resource, tags []*ssm.Tag) []wire.Resource {
	if len(tags) == 0 {
		return []wire.Resource{res}
	}
	return []wire.Resource{res, {ARN: res.ARN, Keys: res.Keys, Action: "ssm:AddTagsToResource"}}
}

// runResources returns a request's document, the instances that it names, and the instances that its targets select.
func runResources(c *action.Call, run model.RunRequest) []wire.Resource {
	out := []wire.Resource{documentResource(c, run.Document)}
	for _, id := range selected(c, c.Owner(), run) {
		out = append(out, instanceResource(c, id))
	}
	return out
}

// require checks a permission on resources inside a transaction.
func (s *service) require(c *action.Call, permission string, resources ...wire.Resource) error {
	for i := range resources {
		resources[i].Action = permission
	}
	return s.env.Require(c, resources...)
}

func instanceResource(c *action.Call, id string) wire.Resource {
	res := wire.Resource{ARN: c.ARN("ec2", "instance/"+id), Keys: map[string][]string{}}
	if i := ownInstance(c, c.Owner(), id); i != nil {
		for key, value := range i.Tags {
			res.Keys["aws:ResourceTag/"+key], res.Keys["ssm:resourceTag/"+key] = []string{value}, []string{value}
		}
	}
	return res
}

func documentResource(c *action.Call, reference string) wire.Resource {
	name := documentName(c, reference)
	res := wire.Resource{ARN: documentARN(c, name)}
	if d, err := findDocument(c, name); err == nil {
		return res.With("ssm:DocumentType", d.Type)
	}
	return res
}

func associationResource(c *action.Call, id string) wire.Resource {
	return wire.Resource{ARN: c.ARN("ssm", "association/"+id)}
}

// sessionResource has the keys with which a policy limits users to their own sessions.
func sessionResource(c *action.Call, id string) wire.Resource {
	const key = "ssm:resourceTag/aws:ssmmessages:"
	row := ptr.Val(ownSession(c, id))
	return wire.Resource{ARN: c.ARN("ssm", "session/"+id)}.With(key+"session-id", row.CallerID).With(key+"target-id", row.Instance)
}

func automationResource(c *action.Call, id string) wire.Resource {
	return wire.Resource{ARN: c.ARN("ssm", "automation-execution/"+id)}
}

func runbookResources(c *action.Call, name, version string) []wire.Resource {
	return []wire.Resource{documentResource(c, name).With("ssm:DocumentVersion", cmp.Or(version, "$DEFAULT"))}
}

func windowResource(c *action.Call, id string) wire.Resource {
	return wire.Resource{ARN: c.ARN("ssm", "maintenancewindow/"+id)}
}

// WindowResources returns the resources of a request about maintenance windows.
func WindowResources(c *action.Call, in wire.Input) (out []wire.Resource) {
	if in, ok := in.(*ssm.CreateMaintenanceWindowRequest); ok {
		return withTagging(windowResource(c, "*"), in.Tags)
	}
	window := kit.Member(in, "WindowId")
	if e, err := findOpening(c, kit.Member(in, "WindowExecutionId")); err == nil {
		window = e.Window
	}

	out = append(out, windowResource(c, cmp.Or(window, "*")))
	command := ptr.Val(ptr.Val(kit.Alike[ssm.UpdateMaintenanceWindowTaskRequest](in).TaskInvocationParameters).RunCommand)
	for _, role := range append(kit.Members(in, "ServiceRoleArn"), ptr.Val(command.ServiceRoleArn)) {
		if role == "" {
			continue
		}
		out = append(out, kit.PassRole(role, principal, out[0].ARN))
	}
	return out
}
