// Package imagebuilder is EC2 Image Builder: it builds, tests and shares images on a schedule. See DESIGN.md.
package imagebuilder

import (
	"context"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const principal = "imagebuilder.amazonaws.com"

type service struct {
	env     *kit.Env
	regions []string
	limits  quota.Limits
}

var (
	quotaResources = quota.Quota{
		Name: "image-builder-resources", Default: 2000, Noun: "Image Builder resources", AWS: "imagebuilder",
		Title: "Components, recipes, configurations, pipelines and images", Error: "ServiceQuotaExceededException",
	}
	quotaBuilds = quota.Quota{
		Name: "image-builds", Default: 20, Noun: "running image builds", AWS: "imagebuilder",
		Title: "Concurrent builds", Error: "ServiceQuotaExceededException",
	}
)

// With returns the service. quotas replace the default values of quotas, by name.
func With(regions []string, quotas map[string]int) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		s := &service{env, regions, quota.Limits{Cloud: quotas}}
		due := func(p *model.BuilderResource) time.Time { return p.Due }
		return kit.Service{
			API: api.Service, Register: s.register, Taggable: taggable, TagIndex: tagIndex, Findings: findings,
			Quotas: []quota.Quota{quotaResources, quotaBuilds}, Policies: managedPolicies,
			Problems:        problems,
			Loops:           []reconcile.Loop{s.buildLoop(), kit.OnSchedule("image-pipelines", store.BuilderResources, due, s.runPipeline)},
			Sensitive:       map[string]string{"CreateComponent": "data", "CreateImageRecipe": "value"},
			Title:           "EC2 Image Builder",
			Endpoint:        true,
			ResourceMembers: map[string]string{"imagePipelineArn": "AWS::ImageBuilder::ImagePipeline"},
			LinkedRole:      "ImageBuilder",
			Reading: kit.Reading{
				ReadOnly: []string{"Get*", "List*"},
			},
		}
	}
}

func spec(name string) wire.Spec { return kit.Spec(api.Service, name, "imagebuilder") }

func (s *service) register(r *kit.Registry) {
	wire.Handle(r, spec("CreateComponent"), s.createComponent)
	wire.Handle(r, spec("GetComponent"), getComponent)
	wire.Handle(r, spec("ListComponents"), listComponents)
	wire.Handle(r, spec("ListComponentBuildVersions"), listComponentBuilds)
	wire.Handle(r, spec("DeleteComponent"), deleteComponent)
	wire.Handle(r, spec("CreateImageRecipe"), s.createRecipe)
	wire.Handle(r, spec("GetImageRecipe"), getRecipe)
	wire.Handle(r, spec("ListImageRecipes"), listRecipes)
	wire.Handle(r, spec("DeleteImageRecipe"), deleteRecipe)

	wire.Handle(r, spec("CreateInfrastructureConfiguration"), s.createInfrastructure)
	wire.Handle(r, spec("UpdateInfrastructureConfiguration"), s.updateInfrastructure)
	wire.Handle(r, spec("GetInfrastructureConfiguration"), getInfrastructure)
	wire.Handle(r, spec("ListInfrastructureConfigurations"), listInfrastructures)
	wire.Handle(r, spec("DeleteInfrastructureConfiguration"), deleteInfrastructure)
	wire.Handle(r, spec("CreateDistributionConfiguration"), s.createDistribution)
	wire.Handle(r, spec("UpdateDistributionConfiguration"), s.updateDistribution)
	wire.Handle(r, spec("GetDistributionConfiguration"), getDistribution)
	wire.Handle(r, spec("ListDistributionConfigurations"), listDistributions)
	wire.Handle(r, spec("DeleteDistributionConfiguration"), deleteDistribution)

	wire.Handle(r, spec("CreateImagePipeline"), s.createPipeline)
	wire.Handle(r, spec("UpdateImagePipeline"), s.updatePipeline)
	wire.Handle(r, spec("GetImagePipeline"), getPipeline)
	wire.Handle(r, spec("ListImagePipelines"), listPipelines)
	wire.Handle(r, spec("DeleteImagePipeline"), deletePipeline)
	wire.Handle(r, spec("StartImagePipelineExecution"), s.startPipeline)
	wire.Handle(r, spec("ListImagePipelineImages"), listPipelineImages)

	wire.Handle(r, spec("CreateImage"), s.createImage)
	wire.Handle(r, spec("CancelImageCreation"), s.cancelImage)
	wire.Handle(r, spec("GetImage"), getImage)
	wire.Handle(r, spec("ListImages"), listImages)
	wire.Handle(r, spec("ListImageBuildVersions"), listImageBuilds)
	wire.Handle(r, spec("DeleteImage"), deleteImage)
	wire.Handle(r, spec("ListWorkflowExecutions"), listWorkflows)
	wire.Handle(r, spec("ListWorkflowStepExecutions"), listSteps)

	r.ResourcesOf(api.Service.Name, resources)
}

// findings lists the pipelines whose last scheduled build has failed.
func findings(_ context.Context, tx *store.Tx) (out []kit.Finding) {
	for p := range store.BuilderResources.List(tx) {
		if p.Problem != "" {
			out = append(out, kit.Finding{Resource: p.ID, Topic: "Image Builder", Problem: p.Problem})
		}
	}
	return out
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterValueException", format, args...)
}

func notFound(reference string) error {
	return apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "The resource '%.300s' does not exist.", reference)
}
