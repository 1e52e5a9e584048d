package imagebuilder

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/operation"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

var imageChange = eventbus.Declare("aws.imagebuilder", "EC2 Image Builder Image State Change")

// The states of images and steps.
const (
	pending   = "PENDING"
	running   = "RUNNING"
	completed = "COMPLETED"
	available = "AVAILABLE"
	failed    = "FAILED"
	cancelled = "CANCELLED"
	skipped   = "SKIPPED"
)

// build is a copy of a build's row, with all that one transaction needs to work on it.
type build struct {
	model.ImageBuild
	*service
	// image has the recipe and the configurations as they were when the build began.
	image *api.Image
	// c reads and writes rows. Actions run through call.
	c *action.Call
}

// gather returns a new build with its recipe and configurations. The pipeline's row is empty for a single build.
func (s *service) gather(c *action.Call, p *api.ImagePipeline, pipeline *model.BuilderResource) (b *build, err error) {
	image := &api.Image{
		Type: new("AMI"), ImageSource: new("CUSTOM"), BuildType: new("USER_INITIATED"), ExecutionRole: p.ExecutionRole,
		SourcePipelineArn: ptr.NonZero(pipeline.ID), SourcePipelineName: p.Name, ImageTestsConfiguration: p.ImageTestsConfiguration,
		ImageScanningConfiguration: p.ImageScanningConfiguration, EnhancedImageMetadataEnabled: p.EnhancedImageMetadataEnabled,
	}
	if image.ImageRecipe, err = load[api.ImageRecipe](c, recipes, *p.ImageRecipeArn); err != nil {
		return nil, err
	}
	image.InfrastructureConfiguration, err = load[api.InfrastructureConfiguration](c, infrastructures, *p.InfrastructureConfigurationArn)
	if err == nil && p.DistributionConfigurationArn != nil {
		image.DistributionConfiguration, err = load[api.DistributionConfiguration](c, distributions, *p.DistributionConfigurationArn)
	}

	return &build{service: s, c: c, image: image, ImageBuild: model.ImageBuild{
		ID: imageARN(c, *image.ImageRecipe.Arn), Owned: c.Owner(), Pipeline: pipeline.ID, ActsFor: pipeline.ActsFor, Status: pending, Created: c.Now(),
	}}, err
}

// plan resolves the recipe's references, lists the steps, and checks the permission for the first one.
func (b *build) plan() error {
	user, err := b.actIn(b.Region)
	if err == nil {
		b.Parent, err = b.parentOf(user, b.image.ImageRecipe)
	}
	all, missing := bindAll(b.c, b.image.ImageRecipe)
	if err = cmp.Or(err, missing); err != nil {
		return err
	}
	b.Components = kit.Map(all, func(x *bound) string { return x.arn })
	for _, id := range b.Components {
		row := ptr.Val(store.BuilderResources.Get(b.c, id)) // a built-in component has none
		if err := b.env.UseInput(user, row.Edit); err != nil {
			return err
		}
	}
	b.ActsFor = kit.WithEditors(b.ActsFor, user)
	b.Steps = planSteps(all, *b.image.ImageTestsConfiguration.ImageTestsEnabled)

	for _, request := range b.launchRequests(building) {
		var in wire.Input
		launch, _ := b.env.Action("ec2:RunInstances")
		if in, _, err = provider.Decode(launch, request); err != nil {
			return invalid("The build instance cannot be launched: %v", err)
		}
		if err = b.env.Check(user, "ec2:RunInstances", in); err == nil {
			return nil
		}
	}
	return apierr.WithStatus(http.StatusForbidden, "AccessDeniedException",
		"A build has the permissions of its executionRole, or else of the user who has saved it. %v", err)
}

// begin stores a new build. A scheduled build that cannot be planned is stored as failed, because nobody would see an error.
func (b *build) begin(tags []wire.Tag) error {
	r, err := b.draft(b.c, images, *b.image.ImageRecipe.Name, b.image.ImageRecipe.Version, tags)
	active := store.ImageBuildsByEnded.Count(b.c, store.Key("no", b.Account, b.Region, ""))
	refusal := cmp.Or(kit.CheckQuota(b.c, b.limits, &quotaBuilds, active), b.plan())
	if err != nil || (refusal != nil && !b.Scheduled) {
		return cmp.Or(err, refusal)
	}

	r.Edit = kit.EditFor(b.ActsFor, b.c.Now(), cmp.Or(b.Pipeline, b.ID), r.ID)
	r.Uses = b.Components
	if b.Scheduled {
		b.image.BuildType = new("SCHEDULED")
	}
	if err := save(b.c, r, b.image); err != nil {
		return err
	}
	if refusal == nil {
		return b.put()
	}
	return b.end(failed, fmt.Sprintf("The build could not begin: %.600s", refusal))
}

func (s *service) resume(ctx context.Context, tx *store.Tx, row *model.ImageBuild) (b *build, err error) {
	b = &build{service: s, ImageBuild: *row}
	b.Steps, b.AMIs = slices.Clone(row.Steps), maps.Clone(row.AMIs)
	if b.c, err = s.env.ActFor(ctx, tx, row.Owned, model.Delegation{}, row.ID); err == nil {
		b.image, err = load[api.Image](b.c, images, row.ID)
	}
	return b, err
}

func (b *build) actIn(region string) (*action.Call, error) {
	return b.env.ActOnInputs(b.c.Context, b.c.Tx, model.Owned{Account: b.Account, Region: region}, b.ActsFor, cmp.Or(b.Pipeline, b.ID))
}

// call runs an action with the build's permissions, as if a client had sent it. A refused action changes nothing.
func (b *build) call(region, name string, request value.Map) (value.Map, error) {
	user, denied := b.actIn(region)
	a, err := b.env.Action(name)
	if err = cmp.Or(err, denied); err != nil {
		return nil, err
	}
	in, _, err := provider.Decode(a, request)
	if err != nil {
		return nil, err
	}

	out, err := b.env.Run(user, name, in)
	if err != nil {
		return nil, err
	}
	b.ActsFor = kit.WithEditors(b.ActsFor, user) // the call may have read a parameter
	return *kit.Alike[value.Map](out), nil
}

func (s *service) buildLoop() reconcile.Loop {
	return operation.Kind[*model.ImageBuild]{
		Name: "image-builds", Table: store.ImageBuilds, Index: store.ImageBuildsByEnded, Prefix: operation.Unfinished, Turn: s.advance,
	}.Loop()
}

// advance starts or checks a build's current step. The step's actions and its record are one transaction.
func (s *service) advance(ctx context.Context, db store.DB, seen *model.ImageBuild, now time.Time) (pause time.Duration, err error) {
	err = db.Update(ctx, store.Meta{Action: "imagebuilder:RunBuild", Actor: seen.ID}, func(tx *store.Tx) error {
		row := store.ImageBuilds.Get(tx, seen.ID)
		if row == nil || !row.Unfinished() || store.Accounts.Get(tx, row.Account).Locked() { // not even the cleanup could run
			return nil
		}
		b, err := s.resume(ctx, tx, row)
		if err != nil {
			return err
		}
		if b.Abandon != "" {
			return b.end(cancelled, b.Abandon)
		}

		step := &b.Steps[slices.IndexFunc(b.Steps, func(s model.BuildStep) bool { return s.Ended.IsZero() })]
		pause = operation.Poll(step.Started, now)
		return b.turn(step)
	})
	return pause, err
}

// waiting is the error of a step that has not ended.
type waiting string

func (w waiting) Error() string { return string(w) }

// try starts a step if it is pending, and returns its outcome so far.
func (b *build) try(step *model.BuildStep) error {
	does, now := stepKinds[step.Action], b.c.Now()
	if step.Status == pending {
		step.Status, step.Started, step.Attempts = running, now, step.Attempts+1
		before, amis := b.c.Savepoint(), maps.Clone(b.AMIs)
		if err := does.start(b, step); err != nil {
			b.AMIs = amis
			return cmp.Or(b.c.RollBack(before), err)
		}
	}

	outcome, began, limit := does.check(b, step), step.Started, does.limit
	if step.Workflow == testing && limit == 0 {
		began, limit = b.Steps[stepsOf(&b.ImageBuild, testing)[0]].Started, time.Duration(*b.image.ImageTestsConfiguration.TimeoutMinutes)*time.Minute
	}
	if why, waits := outcome.(waiting); waits && limit > 0 && now.Sub(began) > limit {
		return fmt.Errorf("it did not end within %v minutes. %s", limit.Minutes(), string(why))
	}
	return outcome
}

// turn works on a step, and decides how the build goes on.
func (b *build) turn(step *model.BuildStep) error {
	if b.Reason != "" && step.Action != runComponent { // a step with onFailure: Continue has failed
		return b.end(failed, b.Reason)
	}
	before := *step
	b.Status = statusDuring[step.Workflow]
	outcome := b.try(step)
	step.Message = ""
	if outcome != nil {
		step.Message = fmt.Sprintf("%.800s", outcome)
	}

	if _, waits := outcome.(waiting); waits && *step == before {
		return nil
	} else if waits {
		return b.put()
	}
	attempts, onFailure := b.policyOf(step, outcome)
	switch {
	case outcome != nil && step.Attempts < attempts:
		step.Status = pending
	case outcome == nil || onFailure == "Ignore":
		step.Status, step.Ended = completed, b.c.Now()
		if step.Action == distribute {
			return b.end(available, "")
		}
	default:
		step.Status, step.Ended = failed, b.c.Now()
		b.Reason = cmp.Or(b.Reason, fmt.Sprintf("The step %s has failed: %s", step.Name, step.Message))
		if onFailure != "Continue" {
			return b.end(failed, b.Reason)
		}
	}
	return b.put()
}

// end records the result, and tells the pipeline and the topic.
func (b *build) end(status, reason string) error {
	b.Status, b.Reason, b.Ended = status, reason, b.c.Now()
	b.ActsFor = model.Delegation{} // a lost permission must not leave an instance running
	for n := range b.Steps {
		if step := &b.Steps[n]; step.Ended.IsZero() {
			step.Status, step.Ended = map[string]string{pending: skipped, running: cancelled}[step.Status], b.Ended
		}
	}
	if status != available {
		b.discard()
	}

	tx, r := b.c.Tx, *store.BuilderResources.Get(b.c, b.ID)
	r.Uses = nil
	err := errors.Join(store.BuilderResources.Put(tx, &r), b.put())
	if b.Pipeline != "" {
		err = errors.Join(err, forgetOldBuilds(tx, b.Pipeline))
	}
	if status == available || (status == failed && b.Scheduled) {
		err = errors.Join(err, noteOutcome(tx, b.Pipeline, b.Reason))
	}
	if topic := ptr.Val(b.image.InfrastructureConfiguration.SnsTopicArn); topic != "" {
		from := eventbus.Sender{Service: "imagebuilder", Source: b.ID}
		err = errors.Join(err, eventbus.Notify(tx, b.Owned, from, topic, "Image build "+status, b.summary()))
	}
	return err
}

// discard removes the instance and the AMIs of a build that has not succeeded. The build's reason names anything that stays.
func (b *build) discard() {
	remove := func(id, region, name string, request value.Map) bool {
		_, err := b.call(region, name, request)
		if err != nil {
			b.Reason += fmt.Sprintf(" %s could not be removed: %.200s", id, err)
		}
		return err == nil
	}

	switch {
	case b.instanceState() == model.StateTerminated.Name:
	case b.Status == failed && !*b.image.InfrastructureConfiguration.TerminateInstanceOnFailure:
		b.Reason += " The instance " + b.Instance + " was kept."
	default:
		remove(b.Instance, b.Region, "ec2:TerminateInstances", value.Map{"InstanceIds": b.Instance})
	}
	maps.DeleteFunc(b.AMIs, func(region, id string) bool {
		return b.amiState(id) == deregistered || remove(id, region, "ec2:DeregisterImage", value.Map{"ImageId": id, "DeleteAssociatedSnapshots": true})
	})
}

// put stores the build, and an event if its status has changed.
func (b *build) put() error {
	before := ptr.Val(store.ImageBuilds.Get(b.c, b.ID)).Status
	if err := store.ImageBuilds.Put(b.c.Tx, new(b.ImageBuild)); err != nil || before == b.Status {
		return err
	}
	detail := b.summary().Pick("state").With(value.Map{"previous-state": value.Map{"status": before}})
	return eventbus.Keep(b.c.Tx, imageChange.Event(b.Owned, b.c.Now(), []string{b.ID}, detail))
}

// summary is the message to the topic. It leaves out the recipe, which may have secrets.
func (b *build) summary() value.Map {
	amis := kit.Map(slices.Sorted(maps.Keys(b.AMIs)), func(region string) value.Map {
		return value.Map{"region": region, "image": b.AMIs[region], "accountId": b.Account}
	})
	return value.Map{
		"arn": b.ID, "name": b.image.ImageRecipe.Name, "version": b.image.ImageRecipe.Version, "sourcePipelineArn": b.Pipeline,
		"state": value.Map{"status": b.Status, "reason": b.Reason}, "outputResources": value.Map{"amis": amis},
	}
}
