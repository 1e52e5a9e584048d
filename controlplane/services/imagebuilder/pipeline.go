package imagebuilder

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/cron"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	always    = "EXPRESSION_MATCH_ONLY"
	onUpdates = "EXPRESSION_MATCH_AND_DEPENDENCY_UPDATES_AVAILABLE"
)

// keptBuilds is how many ended builds of a pipeline are listed. Their AMIs stay.
const keptBuilds = 100

func (s *service) createPipeline(c *action.Call, in *api.CreateImagePipelineRequest) (*api.CreateImagePipelineResponse, error) {
	r, err := s.draft(c, pipelines, *in.Name, nil, in.RequestTags())
	if err != nil {
		return nil, err
	}
	return &api.CreateImagePipelineResponse{ImagePipelineArn: &r.ID}, s.savePipeline(c, r, settingsOf(in))
}

func (s *service) updatePipeline(c *action.Call, in *api.UpdateImagePipelineRequest) (*api.UpdateImagePipelineResponse, error) {
	r, err := pipelines.find(c, *in.ImagePipelineArn)
	if err != nil {
		return nil, err
	}
	return &api.UpdateImagePipelineResponse{ImagePipelineArn: &r.ID}, s.savePipeline(c, r, settingsOf(in))
}

// settingsOf returns a request for a pipeline or an image, with the default values.
func settingsOf(in wire.Input) *api.ImagePipeline {
	p := kit.Alike[api.ImagePipeline](in)
	tests := ptr.Val(p.ImageTestsConfiguration)
	tests.ImageTestsEnabled, tests.TimeoutMinutes = cmp.Or(tests.ImageTestsEnabled, new(true)), cmp.Or(tests.TimeoutMinutes, new(int64(720)))
	p.ImageTestsConfiguration, p.Status = &tests, cmp.Or(p.Status, new("ENABLED"))
	p.EnhancedImageMetadataEnabled = cmp.Or(p.EnhancedImageMetadataEnabled, new(true))
	p.ImageScanningConfiguration = cmp.Or(p.ImageScanningConfiguration, &api.ImageScanningConfiguration{ImageScanningEnabled: new(false)})
	if p.Schedule != nil {
		p.Schedule.PipelineExecutionStartCondition = cmp.Or(p.Schedule.PipelineExecutionStartCondition, new(onUpdates))
	}
	return p
}

func (s *service) delegate(c *action.Call, p *api.ImagePipeline, source string) (model.Delegation, error) {
	return s.env.Delegate(c, principal, roleARN(c, ptr.Val(p.ExecutionRole)), source)
}

func (s *service) savePipeline(c *action.Call, r *model.BuilderResource, p *api.ImagePipeline) (err error) {
	if r.Due, err = dueAfter(p, c.Now()); err != nil {
		return invalid("The schedule is not valid: %.300s.", err)
	} else if p.Schedule != nil && *p.Status == "ENABLED" && r.Due.IsZero() {
		return invalid("The schedule is never due.")
	}
	if r.ActsFor, err = s.delegate(c, p, r.ID); err != nil {
		return err
	}
	b, err := s.gather(c, p, r)
	if err == nil && *p.Status == "ENABLED" { // a pipeline can be disabled after its parent image is gone
		err = b.plan()
	}

	r.Uses = strings.Fields(*p.ImageRecipeArn + " " + *p.InfrastructureConfigurationArn + " " + ptr.Val(p.DistributionConfigurationArn))
	r.Failures, r.Problem = 0, ""
	if err != nil {
		return err
	}
	if err := checkTags(p.ImageTags); err != nil {
		return err
	}
	return save(c, r, p)
}

// dueAfter returns the time of a pipeline's next build, or the zero time.
func dueAfter(p *api.ImagePipeline, now time.Time) (time.Time, error) {
	if p.Schedule == nil {
		return time.Time{}, nil
	}
	zone, unknown := cron.Zone(ptr.Val(p.Schedule.Timezone))
	schedule, err := cron.ParseImageBuilder(ptr.Val(p.Schedule.ScheduleExpression))
	if err = cmp.Or(err, unknown); err != nil || *p.Status != "ENABLED" {
		return time.Time{}, err
	}
	return schedule.NextIn(zone, 0, now), nil
}

// buildsOf returns the builds of a pipeline, the newest first.
func buildsOf(r store.Reader, pipeline string) []*model.ImageBuild {
	return slices.SortedFunc(store.ImageBuildsByPipeline.All(r, pipeline), func(a, b *model.ImageBuild) int { return b.Created.Compare(a.Created) })
}

func historyOf(r store.Reader, p *model.BuilderResource) value.Map {
	m := value.Map{"DateNextRun": date(p.Due), "ConsecutiveFailures": p.Failures}
	if all := buildsOf(r, p.ID); len(all) > 0 {
		m["DateLastRun"], m["LastRunStatus"] = date(all[0].Created), all[0].Status
	}
	if p.Problem != "" { // the build may have no record
		m["LastRunStatus"] = cmp.Or(strings.Replace(m.Text("LastRunStatus"), available, failed, 1), failed)
	}
	return m
}

func (s *service) startPipeline(c *action.Call, in *api.StartImagePipelineExecutionRequest) (*api.StartImagePipelineExecutionResponse, error) {
	r, err := pipelines.find(c, *in.ImagePipelineArn)
	if err != nil {
		return nil, err
	}
	p := kit.Unpack[api.ImagePipeline](r.Spec)
	b, err := s.gather(c, p, r)
	if err != nil {
		return nil, err
	}
	return &api.StartImagePipelineExecutionResponse{ImageBuildVersionArn: &b.ID}, b.begin(append(tagList(p.ImageTags), in.RequestTags()...))
}

// runPipeline begins a scheduled build. A build that the servers have missed begins late, and only once.
func (s *service) runPipeline(ctx context.Context, tx *store.Tx, r model.BuilderResource, now time.Time) error {
	if store.Closed(r.Spec) {
		return errSealed
	}
	p, earlier := kit.Unpack[api.ImagePipeline](r.Spec), buildsOf(tx, r.ID)
	r.Due, _ = dueAfter(p, now) // it was checked when it was saved
	c, err := s.env.ActFor(ctx, tx, r.Owned, model.Delegation{}, r.ID)
	if err != nil {
		return err
	}
	if err := store.BuilderResources.Put(tx, &r); err != nil {
		return err
	}
	if store.Accounts.Get(tx, r.Account).Locked() || (len(earlier) > 0 && earlier[0].Ended.IsZero()) {
		return nil
	}

	b, refusal := s.gather(c, p, &r)
	if refusal == nil {
		b.Scheduled = true
		if *p.Schedule.PipelineExecutionStartCondition != always && len(earlier) > 0 && b.plan() == nil && b.repeats(earlier[0]) {
			return nil
		}
		refusal = b.beginWithinQuota(tagList(p.ImageTags))
	}
	if refusal != nil {
		return noteOutcome(tx, r.ID, fmt.Sprintf("The scheduled build could not begin: %.600s", refusal))
	}
	return nil
}

// beginWithinQuota undoes a build that exceeds the quota on stored data. Otherwise the runner would discard the whole transaction
// with the pipeline's next due time, and the build would begin whenever the account has room again.
func (b *build) beginWithinQuota(tags []wire.Tag) error {
	tx := b.c.Tx
	before := tx.Savepoint()
	err := b.begin(tags)
	if err != nil || b.env.CheckGrowth == nil {
		return err
	}

	refusal := b.env.CheckGrowth(tx, tx.LimitedGrowth(before, b.Account))
	if refusal == nil {
		return nil
	}
	if err := tx.RollBack(before); err != nil {
		return err
	}
	return refusal
}

// repeats reports whether an earlier build has succeeded with the same recipe, parent and components.
func (b *build) repeats(earlier *model.ImageBuild) bool {
	return earlier.Status == available && path.Dir(earlier.ID) == path.Dir(b.ID) && earlier.Parent == b.Parent &&
		slices.Equal(earlier.Components, b.Components)
}

// noteOutcome counts a failure of a pipeline, and disables it if its schedule asks for that. The empty problem is a success.
func noteOutcome(tx *store.Tx, pipeline, problem string) error {
	r := ptr.Val(store.BuilderResources.Get(tx, pipeline))
	if r.ID == "" {
		return nil
	}
	r.Failures, r.Problem = r.Failures+1, problem
	if problem == "" {
		r.Failures = 0
	}

	p := kit.Unpack[api.ImagePipeline](r.Spec)
	if limit := ptr.Val(p.Schedule).AutoDisablePolicy; limit != nil && r.Failures >= *limit.FailureCount {
		p.Status = new("DISABLED")
		r.Spec, r.Due = kit.Pack(p), time.Time{}
	}
	return store.BuilderResources.Put(tx, &r)
}

// forgetOldBuilds keeps the newest builds of a pipeline, and its newest available image.
func forgetOldBuilds(tx *store.Tx, pipeline string) (err error) {
	all := buildsOf(tx, pipeline)
	current := slices.IndexFunc(all, func(b *model.ImageBuild) bool { return b.Status == available })
	for n, b := range all {
		if n >= keptBuilds && n != current && !b.Ended.IsZero() {
			err = errors.Join(err, store.ImageBuilds.Delete(tx, b.ID), store.BuilderResources.Delete(tx, b.ID))
		}
	}
	return err
}

func listPipelineImages(c *action.Call, in *api.ListImagePipelineImagesRequest) (*api.ListImagePipelineImagesResponse, error) {
	_, missing := pipelines.find(c, *in.ImagePipelineArn)
	list, next, err := images.list(c, in, func(id string) bool { return ptr.Val(store.ImageBuilds.Get(c, id)).Pipeline == *in.ImagePipelineArn })
	return &api.ListImagePipelineImagesResponse{ImageSummaryList: as[api.ImageSummary](list), NextToken: next}, cmp.Or(missing, err)
}

func getPipeline(c *action.Call, in *api.GetImagePipelineRequest) (*api.GetImagePipelineResponse, error) {
	found, err := load[api.ImagePipeline](c, pipelines, *in.ImagePipelineArn)
	return &api.GetImagePipelineResponse{ImagePipeline: found}, err
}

func listPipelines(c *action.Call, in *api.ListImagePipelinesRequest) (*api.ListImagePipelinesResponse, error) {
	list, next, err := pipelines.list(c, in, nil)
	return &api.ListImagePipelinesResponse{ImagePipelineList: as[api.ImagePipeline](list), NextToken: next}, err
}

func deletePipeline(c *action.Call, in *api.DeleteImagePipelineRequest) (*api.DeleteImagePipelineResponse, error) {
	return kit.Alike[api.DeleteImagePipelineResponse](in), pipelines.remove(c, *in.ImagePipelineArn)
}
