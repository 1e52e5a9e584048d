package services_test

import (
	"slices"
	"testing"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

func TestDeclaredEndpointsAreOffered(t *testing.T) {
	env := services.New(services.Config{})
	offered := env.EndpointServices()

	for _, s := range env.Services {
		want := model.EndpointService{Name: s.API.Signs, Signs: s.API.Signs, Interface: true}
		if s.Endpoint && !slices.Contains(offered, want) {
			t.Errorf("%s has no interface endpoint", s.API.Name)
		}
	}
	if len(offered) == len(model.EndpointServices) {
		t.Error("no service declares an endpoint")
	}
	if unique := slices.Compact(slices.Clone(offered)); len(unique) != len(offered) {
		t.Errorf("a service is offered twice: %v", offered)
	}
}

func TestDeclaredLinkedRolesKeepTheirNames(t *testing.T) {
	c := servicetest.NewCaller(t, "iam")
	role := c.Do(`CreateServiceLinkedRole {"AWSServiceName":"ssm.amazonaws.com"}`)
	if got := role.Get("Role.RoleName"); got != "AWSServiceRoleForAmazonSSM" {
		t.Errorf("the role is named %s", got)
	}
}

func TestDeclaredMembersReachTheActions(t *testing.T) {
	a, err := services.New(services.Config{}).Action("secretsmanager:DeleteSecret")
	require.NoError(t, err)
	if got := a.ResourceMembers["SecretId"]; got != "AWS::SecretsManager::Secret" {
		t.Errorf("SecretId has the type %q", got)
	}
}
